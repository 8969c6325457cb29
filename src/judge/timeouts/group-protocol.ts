/** The protocol of the team's consumer groups, which decides where their timeouts are set. */
import type { AdvisedLibrary } from '../../model/cluster/libraries/index.ts';
import type { Situation } from './situation.ts';

/** Those of KIP-848 and KIP-1071. With them, the brokers decide the timeouts of consumers. */
const newProtocols = ['consumer', 'streams'] as const;
type NewGroupProtocol = (typeof newProtocols)[number];

/** Any other library has only the classic protocol, whatever a client file says. */
const librariesOf: Record<NewGroupProtocol, readonly AdvisedLibrary[]> = {
  consumer: ['java', 'librdkafka', 'franz-go', 'platformatic', 'other'],
  streams: ['java', 'other'],
};

/** @returns undefined for the classic protocol */
export function findNewGroupProtocol(situation: Situation): NewGroupProtocol | undefined {
  const { seenProtocol, settings, library } = situation;
  if (seenProtocol !== undefined) return newProtocols.find((each) => each === seenProtocol);
  const written = settings.consumer?.['group.protocol']?.trim().toLowerCase();
  return newProtocols.find((each) => each === written && librariesOf[each].includes(library));
}
