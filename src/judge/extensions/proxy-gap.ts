/** kafkajs treats a connection that a proxy closes differently from one that a dead broker refuses. */

import type { Gap } from '../../base/gap.ts';
import type { RunContext } from './context.ts';

/** Only kafkajs has this message. */
export const errorBehindProxy = 'Closed connection';

const proxyGap: Gap = {
  subject: 'whether your service would also fail without a proxy',
  reason:
    'a proxy closes the connections that a dead broker would refuse, and kafkajs then does not try its next bootstrap address',
};

/** kafkajs 1 restarts its consumer after a closed connection, but can stop for good after a refused one. */
export const refusalGap: Gap = {
  subject: 'whether your consumer also restarts after refused connections',
  reason: 'a proxy accepts and then closes them, which kafkajs handles differently',
};

/** The proxies of an existing cluster, if it has any, are part of the user's setup. */
export const suspectProxy = ({ cluster }: RunContext, gap: Gap = proxyGap): Gap[] =>
  'toxiproxy' in cluster.images ? [gap] : [];
