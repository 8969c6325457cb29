import { pluralize } from '../../../base/text/words.ts';
import { wereOvertakenAfterRejection } from '../causes/trace-losses.ts';
import { showsOrder } from '../result-kinds.ts';
import { broken, held, notChecked, type ServiceGuarantee } from './guarantee.ts';

export const inOrder = {
  id: 'in-order',
  subject: 'whether your service keeps the order of each key',
  field: 'reordered',
  explainedBy: ['damage'],
  judge({ anyOrder, problems, reordered, results }, evidence) {
    if (anyOrder || problems !== null || !showsOrder(results)) return undefined;
    if (reordered === null) return notChecked('no two inputs with the same key could be compared');
    if (reordered === 0) return held('the inputs of each key came out in order');
    const finding = `changed the order of ${pluralize(reordered, 'input')}`;
    const source = evidence?.reordered[0]?.source;
    if (evidence === undefined || !wereOvertakenAfterRejection(evidence))
      return broken(reordered, finding, source);
    // Only a service that waits for each single send can prevent this.
    const warning = `later writes overtook a write that the broker had rejected, which ${finding}`;
    return { ...held('only a rejected write changed the order'), warning, ...(source && { source }) };
  },
} as const satisfies ServiceGuarantee;
