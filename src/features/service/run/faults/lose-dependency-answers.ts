/** Loses responses of the APIs that a service calls, as a load balancer or a firewall can. */
import { answerFault } from './lost-answers.ts';

export const loseDependencyAnswers = answerFault({
  kind: 'lose-dependency-answers',
  summary:
    'lets the schema registry and each --dependency execute requests, but loses their responses; healed by delivering responses again',
  of: 'dependencies',
});
