export type Properties = Readonly<Record<string, string>>;

/** New values by key; null removes a setting. */
export type Edit = Readonly<Record<string, string | null>>;

/** Changes to the settings of a broker or a topic. */
export function applyEdit(settings: Properties, edit: Edit): Properties {
  const entries = Object.entries({ ...settings, ...edit });
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== null));
}
