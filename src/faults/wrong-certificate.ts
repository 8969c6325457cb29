import { z } from 'zod';
import { damageCertificate } from './certificate-damage.ts';
import { nodeFault } from './damage.ts';

/** Gives a broker a certificate of an authority that nobody trusts, like one for another environment. */
export const wrongCertificate = nodeFault({
  kind: 'wrong-certificate',
  summary:
    'gives a broker a certificate that its clients do not trust; healed by installing a trusted certificate',
  leavesTraces: true,
  needs: ['certificates', 'processes'],
  parameters: z.strictObject({}),
  damage: ({ cluster }, node) =>
    damageCertificate(cluster, node, {
      effect: 'presents a certificate signed by an unknown CA',
      // Kafka refuses such a certificate for the connections between brokers.
      listener: 'clients',
      certificate: { isTrusted: false },
    }),
});
