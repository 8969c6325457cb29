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

export function maskFinding(found: SetupProblem): Finding {
  const { severity, problem, remedy, edit, topics } = found;
  const step = chooseStep(found);
  if (step === undefined) return { severity, problem, remedy };
  const masked = Object.entries(edit ?? {}).map(([key, value]) => [
    key,
    value === null || value === unknownValue ? value : maskSetting(key, value),
  ]);
  return {
    severity,
    problem,
    remedy,
    step,
    ...(edit && { edit: Object.fromEntries(masked) }),
    ...(topics && { topics: [...topics] }),
  };
}

function chooseStep({ severity, edit, topics, step }: SetupProblem): Finding['step'] {
  // The user has to correct the file, and to rehearse again.
  if (severity === 'blocking') return undefined;
  // Removing a harmless override from many topics is not worth a step.
  if (topics !== undefined) return severity === 'required' ? 'topics' : undefined;
  return step ?? (edit && 'new-version');
}

/** The rest of a broken line of JAAS looks like a setting, and its key can be a password. */
const settingName = /^listeners$|^[a-z]+(\.[\w-]+)+$/;

const maskSettings = (settings: Properties): Record<string, string> =>
  Object.fromEntries(
    Object.entries(settings)
      .filter(([key]) => settingName.test(key))
      .map(([key, value]) => [key, maskSetting(key, value)]),
  );
