/** The user's settings, as the rehearsal has stored them. */

import type { UpgradeRequest } from '../../../judge/formats/upgrade-json.ts';
import type { Properties } from '../../../model/cluster/edit.ts';

/** Earlier versions stored only the settings that the controllers need. */
export const readBrokerSettings = ({ configuration }: UpgradeRequest): Properties =>
  configuration?.settings?.brokers ?? readControllerSettings({ configuration });

export const readControllerSettings = ({
  configuration,
}: Pick<UpgradeRequest, 'configuration'>): Properties =>
  Object.fromEntries((configuration?.controllerSettings ?? []).map((line) => line.split(/=(.*)/s)));
