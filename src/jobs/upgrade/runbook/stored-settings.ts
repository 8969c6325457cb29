/** The user's settings, as the rehearsal has stored them. */

import type { Properties } from '../model/edit.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';

/** Earlier versions stored only the settings that the controllers need. */
export const readBrokerSettings = ({ configuration }: UpgradeRequest): Properties =>
  configuration?.settings?.brokers ?? readControllerSettings({ configuration });

export const readControllerSettings = ({
  configuration,
}: Pick<UpgradeRequest, 'configuration'>): Properties =>
  Object.fromEntries((configuration?.controllerSettings ?? []).map((line) => line.split(/=(.*)/s)));
