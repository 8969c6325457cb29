import { stringify } from 'dot-properties';
import { placeholder } from '../../../base/secrets/names.ts';
import { type Edit, findDifference, type Properties } from '../model/edit.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';

export const selectKeys = (settings: Properties, isSelected: (key: string) => boolean): Properties =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => isSelected(key)));

export const removeKeys = (settings: Properties, keys: RegExp): Edit =>
  Object.fromEntries(Object.keys(settings).flatMap((key) => (keys.test(key) ? [[key, null]] : [])));

/** A hidden value says where the operator finds the real one. */
export const showValue = (key: string, value: string): string =>
  value.includes(placeholder) ? `<your ${key}>` : value;

const formatLine = (key: string, value: string): string =>
  stringify([[key, value]], { keySep: '=', lineWidth: null });

export const formatLines = (settings: Properties): string[] =>
  Object.entries(settings).map(([key, value]) => formatLine(key, showValue(key, value)));

export function formatDiff(before: Properties, after: Properties): string[] {
  return Object.keys(findDifference(before, after)).flatMap((key) => [
    ...(before[key] === undefined ? [] : [`-${formatLine(key, before[key])}`]),
    ...(after[key] === undefined ? [] : [`+${formatLine(key, showValue(key, after[key]))}`]),
  ]);
}

/** Earlier versions stored only the settings that the controllers need. */
export const readBrokerSettings = ({ configuration }: UpgradeRequest): Properties =>
  configuration?.settings?.brokers ?? readControllerSettings({ configuration });

/** What changes together with the new version. Two hidden values would look the same in a diff. */
export const readNewSettings = ({ configuration }: UpgradeRequest): Edit =>
  Object.fromEntries(
    Object.entries(configuration?.settings?.withNewVersion ?? {}).map(([key, value]) => [
      key,
      value?.includes(placeholder) ? `<the new value of ${key}>` : value,
    ]),
  );

export const readControllerSettings = ({
  configuration,
}: Pick<UpgradeRequest, 'configuration'>): Properties =>
  Object.fromEntries((configuration?.controllerSettings ?? []).map((line) => line.split(/=(.*)/s)));
