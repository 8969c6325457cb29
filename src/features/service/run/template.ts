const names = ['id', 'uuid', 'number', 'key', 'key:uuid', 'amount', 'time', 'timestamp'] as const;
type Placeholder = (typeof names)[number];

export const defaultTemplate = '{"id":"{id}"}';

const placeholders = new RegExp(`\\{(${names.join('|')})\\}`, 'g');
/** Also as other tools write them: `${id}`, `{{id}}`, `{{ id }}`. */
const anyPlaceholders = /\$?\{\{ *[a-z_$][\w.]* *\}\}|\$?\{ *[a-z_$][\w.]* *\}/gi;

export function fillTemplate(
  template: string,
  input: Record<Exclude<Placeholder, `time${string}` | 'key:uuid'>, string | number>,
): string {
  const now = new Date();
  const keyUuid = `00000000-0000-4000-8000-${String(input.key).replaceAll(/\D/g, '').padStart(12, '0')}`;
  const values = { ...input, 'key:uuid': keyUuid, time: now.toISOString(), timestamp: now.getTime() };
  return template.replaceAll(placeholders, (_, name: Placeholder) => String(values[name]));
}

/** @returns what is wrong with the template of a value, as a sentence; undefined if nothing */
export function validateTemplate(template: string, needsId = true): string | undefined {
  const lacksId = `the record must be a template that contains {id} or {uuid}, such as ${defaultTemplate}, or the name of a file`;
  return validatePlaceholders(template) ?? (!needsId || /\{(uu)?id\}/.test(template) ? undefined : lacksId);
}

/** The same for a template that needs no id. */
export function validatePlaceholders(template: string): string | undefined {
  const wrong = template.match(anyPlaceholders)?.find((each) => each.replace(placeholders, '') !== '');
  if (wrong === undefined) return undefined;
  const meant = `{${wrong.replaceAll(/[${} ]/g, '').toLowerCase()}}`;
  return meant.match(placeholders)
    ? `the template contains ${wrong}; use ${meant} instead`
    : `the template contains ${wrong}, but only ${names.map((name) => `{${name}}`).join(', ')} are filled in; use a fixed value, or write a "create" function`;
}

/** The name and the template of a header, as curl takes them. */
export const headerPattern = /^([^\s:]+): *(.*)$/;

/** In headers and URLs. */
export const variablePattern = /\$\{([A-Z][A-Z\d_]*)\}/g;

/** A variable without a value stays as it is, as in a dry run. */
export const fillVariables = (
  text: string,
  variables: Readonly<Record<string, string>>,
  encode: (value: string) => string = String,
): string =>
  text.replaceAll(variablePattern, (all, name) => (name in variables ? encode(variables[name]!) : all));
