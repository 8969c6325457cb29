/** Changes the file of `--broker-config`. */
import { isDeepStrictEqual } from 'node:util';
import { editProperties } from '../../base/text/edit-properties.ts';
import { editYaml } from '../../base/text/edit-yaml.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import type { BrokerConfigFile } from '../../kafka/setup/read-setup.ts';
import { getChangeKey } from '../../reports/objectives/setting-lines.ts';
import type { SettingChange } from '../../reports/timeouts/remedy.ts';
import { collectValues, type FileEdit, type Values } from './file-edit.ts';

export function editBrokers(
  { path, settings }: BrokerConfigFile,
  changes: readonly SettingChange[],
): FileEdit {
  const own = changes.filter(({ target }) => target === 'broker' || target === 'controller');
  const values = collectValues(own.map(({ name, value }) => [name, value]));
  return {
    path,
    isCopy: false,
    covers: own.map(getChangeKey),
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

const toVariables = (values: Values, prefix: string): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [prefix + name.toUpperCase().replaceAll('.', '_'), value]),
  );
