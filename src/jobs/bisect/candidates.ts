import { basename } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { fitBrokerConfig } from '../../kafka/setup/broker-config.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import { securitySettings } from '../../kafka/setup/broker-security.ts';
import type { BrokerConfigFile } from '../../kafka/setup/read-setup.ts';
import { compareVersions, kafkaReleases } from '../../model/cluster/mode.ts';
import {
  type DocumentedSettings,
  mergeSettings,
  type Settings,
  selectControllerSettings,
  takesEffectOnControllers,
} from '../../model/cluster/settings.ts';
import type { WantedCluster } from '../../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { findUnusedDefaults } from '../../runner/experiment/topic.ts';
import { nameFileInErrors, readTextFile } from '../../session/options/arguments.ts';

/** A version, or the good configuration with some settings of the bad one. */
export interface Candidate {
  /** What the step to this point changed. */
  name: string;
  folder: string;
  kafkaVersion: string;
  settings: Settings;
}

/** Of the runs with the good configuration. */
export const goodFolder = '0-good';

/** The last patch of each release between two versions, and both. */
export function listReleases(good: string, bad: string, settings: Settings): Candidate[] {
  if (good === bad) throw new UsageError(`--good and --bad are both ${good}`);
  const isForward = compareVersions(good, bad) < 0;
  const [oldest, newest] = isForward ? [good, bad] : [bad, good];
  const between = kafkaReleases.filter(
    (each) => compareVersions(each, oldest) > 0 && compareVersions(each, newest) < 0,
  );
  const releases = [oldest, ...between, newest];
  return (isForward ? releases : releases.reverse()).map((kafkaVersion) => ({
    name: `Kafka ${kafkaVersion}`,
    folder: kafkaVersion,
    kafkaVersion,
    settings,
  }));
}

interface Configurations {
  points: Candidate[];
  /** Settings that differ, and that have no effect on a test cluster. */
  untested: string[];
}

/**
 * The good configuration, then with the first difference of the bad one, with the first two, and so on.
 * @throws UsageError if no difference can be tested
 */
export function listConfigurations(
  files: readonly [good: string, bad: string],
  { modes: [mode], kafkaVersion, settings, sizes }: WantedCluster,
  topic: Experiment['topic'],
  known?: DocumentedSettings,
): Configurations {
  const [good, bad] = files.map((file, index) => {
    const option = index === 0 ? '--good' : '--bad';
    const written = readEnd(option, file).settings;
    const fitted = nameFileInErrors(option, file, () => fitBrokerConfig(written, known, { sizes }));
    // The protocol and the login come from several settings, which work only together.
    const { kept, security = 'PLAINTEXT' } = fitted;
    return { written, kept: { ...(settings.cluster?.security === undefined && { security }), ...kept } };
  }) as [BrokerFile, BrokerFile];
  const broker = { ...good.kept, ...bad.kept };
  const unused = new Set(findUnusedDefaults(topic, { broker }).map(({ name }) => name));
  const different = (side: keyof BrokerFile) =>
    Object.keys({ ...good[side], ...bad[side] }).filter((key) => good[side][key] !== bad[side][key]);
  const keys = different('kept').filter((key) => !unused.has(key));
  const isInStep = (key: string): boolean =>
    keys.includes(key) ||
    (keys.includes('security') && (securitySettings.test(key) || /listener|^security\./.test(key)));
  const untested = different('written').filter((key) => !isInStep(key));
  if (keys.length === 0) {
    const reason =
      untested.length === 0
        ? 'have the same settings'
        : `differ only in ${untested.join(', ')}, which the test cluster does not use`;
    throw new UsageError(`${files.join(' and ')} ${reason}`);
  }
  const points = Array.from({ length: keys.length + 1 }, (_, count) => {
    const changed = new Set(keys.slice(0, count));
    const { security = 'PLAINTEXT', ...broker } = Object.fromEntries(
      [...new Set([...Object.keys(good.kept), ...keys])].flatMap((key) => {
        const value = (changed.has(key) ? bad : good).kept[key];
        return value === undefined || unused.has(key) ? [] : [[key, value]];
      }),
    );
    const last = keys[count - 1];
    const where = mode === 'kraft' && takesEffectOnControllers(last ?? '') ? ' on the controllers' : '';
    return {
      name:
        last === undefined
          ? basename(files[0])
          : `${last}=${bad.kept[last] ?? '(default)'} instead of ${good.kept[last] ?? '(default)'}${where}`,
      folder: last === undefined ? goodFolder : `${count}-${last}`,
      kafkaVersion,
      settings: mergeSettings(
        {
          broker,
          ...(security !== 'PLAINTEXT' && { cluster: { security } }),
          ...(mode === 'kraft' && { controller: selectControllerSettings(broker) }),
        },
        settings,
      ),
    };
  });
  return { points, untested };
}

/** Reads the configuration file of `--good` or `--bad`. */
export function readEnd(option: string, path: string): BrokerConfigFile {
  const text = readTextFile(option, path, { allowLatin1: true });
  return { path, ...nameFileInErrors(option, path, () => parseBrokerFile(text, path)) };
}

interface BrokerFile {
  written: Record<string, string>;
  /** What the test cluster uses. */
  kept: Record<string, string>;
}
