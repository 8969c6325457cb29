/** Changes the file of `--broker-config`. */
import { isDeepStrictEqual } from 'node:util';
import { shortenPath } from '../../base/shorten-path.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import type { BrokerConfigFile } from '../../kafka/setup/read-setup.ts';
import { findMode } from '../../kafka/setup/read-setup.ts';
import { listPossiblyIgnored } from '../../kafka/setup/strimzi/ignored-settings.ts';
import { getChangeKey } from '../../reports/objectives/setting-lines.ts';
import type { SettingChange } from '../../reports/timeouts/remedy.ts';
import { getNames } from '../risks/rule.ts';
import { editProperties } from './edit-properties.ts';
import { editYaml } from './edit-yaml.ts';
import { collectValues, type FileEdit, type Values } from './file-edit.ts';

export function editBrokers(file: BrokerConfigFile, changes: readonly SettingChange[]): FileEdit {
  const { path, settings } = file;
  const own = changes.filter(({ target }) => target === 'broker' || target === 'controller');
  const values = collectValues(own.map(({ name, value }) => [name, value]));
  return {
    path,
    isCopy: false,
    covers: own.map(getChangeKey),
    caution: explainLimits(file, own),
    editors: [
      (text) =>
        editYaml(text, (map) =>
          map.get('kind') === 'Kafka' ? { spec: { kafka: { config: values } } } : undefined,
        ),
      (text) => editProperties(text, values),
      (text) =>
        editProperties(text, toVariables(values, text.includes('KAFKA_CFG_') ? 'KAFKA_CFG_' : 'KAFKA_')),
    ],
    isCorrect: (edited) =>
      isDeepStrictEqual({ ...parseBrokerFile(edited, path).settings }, { ...settings, ...values }),
  };
}

function explainLimits(file: BrokerConfigFile, changes: readonly SettingChange[]): string | undefined {
  const ignored = listPossiblyIgnored(file.cluster, getNames(changes));
  if (ignored.length > 0)
    return `Strimzi ignores ${ignored.join(' and ')} before version 0.48. With an older operator, use "advice-for: clients" instead of this patch.`;
  const ofControllers = new Set(getNames(changes.filter(({ target }) => target === 'controller')));
  if (file.cluster !== undefined || findMode(file) === 'kraft-combined' || ofControllers.size === 0)
    return undefined;
  return `In the test, the controllers read ${shortenPath(file.path)} too. In production, also set ${[...ofControllers].join(' and ')} in the controllers' own file.`;
}

const toVariables = (values: Values, prefix: string): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [prefix + name.toUpperCase().replaceAll('.', '_'), value]),
  );
