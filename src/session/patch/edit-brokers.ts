import { shortenPath } from '../../base/shorten-path.ts';
import { isYaml } from '../../base/text/parse-yaml.ts';
import { isOfCluster, type SettingChange } from '../../judge/diagnosis/changes.ts';
import { isBrokerDescription } from '../../kafka/setup/broker-description.ts';
import { findVariablePrefix, isBrokerEnvironment, toVariable } from '../../kafka/setup/broker-environment.ts';
import { parseBrokerFile } from '../../kafka/setup/broker-file.ts';
import { type BrokerConfigFile, findMode } from '../../kafka/setup/read-setup.ts';
import { listPossiblyIgnored } from '../../kafka/setup/strimzi/ignored-settings.ts';
import { getNames } from '../risks/rule.ts';
import { addProperty, listProperties } from './edit-properties.ts';
import { canSpell, createPart, type SettingsFile } from './edit-settings.ts';
import { editYaml } from './edit-yaml.ts';
import { type FileEdit, PatchRefusal, type Values } from './file-edit.ts';

/** Changes the file of `--broker-config`. */
export function editBrokers(file: BrokerConfigFile, changes: readonly SettingChange[]): FileEdit {
  const { path, cluster } = file;
  const own = changes.filter((each) => isOfCluster(each) && each.target !== 'topic');
  const read = (text: string): Values => {
    // One setting can be in several services, in an anchor, or in another file.
    if (file.deployment !== undefined) throw new PatchRefusal('layout');
    if (isBrokerDescription(text) || (cluster === undefined && isYaml(text, path)))
      throw new PatchRefusal('output');
    return parseBrokerFile(text, path).settings;
  };
  const settings: SettingsFile<SettingChange> = {
    path,
    read,
    findName: ({ name }) => name,
    isKeyOf: (key, { name }) => canSpell(key, name),
    add: cluster === undefined ? addLine : addToResource,
  };
  return {
    path,
    isCopy: false,
    caution: explainLimits(file, own),
    read,
    parts: own.length === 0 ? [] : [createPart('timeouts', own, settings)],
  };
}

function addToResource(text: string, { name, value }: SettingChange): string {
  const keys = ['spec', 'kafka', 'config', name];
  const edited = editYaml(text, (map) => (map.get('kind') === 'Kafka' ? [{ keys, value }] : []));
  if (parseBrokerFile(edited).cluster?.ignored.includes(name)) throw new PatchRefusal('strimzi', name);
  return edited;
}

function addLine(text: string, { name, value }: SettingChange, document: number): string {
  const key = isBrokerEnvironment(text) ? toVariable(name, findVariablePrefix(text)) : name;
  if (listProperties(text).some((each) => each.name === key && each.line.includes('${')))
    throw new PatchRefusal('variable', name);
  return addProperty(text, document, key, value);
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
