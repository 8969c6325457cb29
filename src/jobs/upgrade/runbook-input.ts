/** What a rehearsal stores of the user's setup, so that `report` can write the runbook again. */

import { maskSetting } from '../../base/secrets/mask-settings.ts';
import type { ConfigurationSummary, Finding } from '../../judge/formats/upgrade-json.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { findRealState } from '../../kafka/setup/real-state.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { type Properties, type SetupProblem, unknownValue } from './preflight/finding.ts';

interface RunbookInput extends SetupFiles {
  givenSettings?: Settings | undefined;
  settingsAfter: Properties;
}

export function describeForRunbook({
  givenSettings = {},
  settingsAfter,
  ...files
}: RunbookInput): Pick<ConfigurationSummary, 'settings' | 'managedBy'> {
  const { settings, operator } = findRealState(files);
  const managedBy = (files.brokerConfig?.cluster ?? operator) === undefined ? files.provider : 'Strimzi';
  if (managedBy !== undefined) return { managedBy };
  return {
    settings: {
      brokers: maskSettings({ ...settings, ...givenSettings.broker }),
      controllers: maskSettings(givenSettings.controller ?? {}),
      withNewVersion: maskSettings(settingsAfter),
    },
  };
}

export function maskFinding({ edit, topics, step, ...finding }: SetupProblem): Finding {
  if (edit === undefined) return { ...finding, ...(step && { step }) };
  const mask = ([key, value]: [string, string | null]): [string, string | null] => [
    key,
    value === null || value === unknownValue ? value : maskSetting(key, value),
  ];
  const masked = { ...finding, edit: Object.fromEntries(Object.entries(edit).map(mask)) };
  if (topics === undefined) return { ...masked, step: step ?? 'new-version' };
  // Removing a harmless override from many topics is not worth a step.
  return { ...masked, topics: [...topics], ...(finding.severity !== 'optional' && { step: 'topics' }) };
}

/** The rest of a broken line of JAAS looks like a setting, and its key can be a password. */
const settingName = /^listeners$|^[a-z]+(\.[\w-]+)+$/;

const maskSettings = (settings: Properties): Record<string, string> =>
  Object.fromEntries(
    Object.entries(settings)
      .filter(([key]) => settingName.test(key))
      .map(([key, value]) => [key, maskSetting(key, value)]),
  );
