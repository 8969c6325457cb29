/** Loses responses of the store of a service, as in a failover of a database or of its proxy. */
import { answerFault } from './lost-answers.ts';

export const loseStoreAnswers = answerFault({
  kind: 'lose-store-answers',
  summary: 'lets --store execute requests, but loses its responses; healed by delivering responses again',
  of: 'store',
});
