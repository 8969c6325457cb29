/** Templates for the value of a pipeline's input, such as `{"id":"{id}"}`. */

type Placeholder = 'id' | 'number' | 'key';

export const usualTemplate = '{"id":"{id}"}';

const placeholders = /\{(id|number|key)\}/g;
/** Also as other tools write them: `${id}`, `{{id}}`, `{{ id }}`. */
const anyPlaceholders = /\$?\{\{ *[a-z_$][\w.]* *\}\}|\$?\{ *[a-z_$][\w.]* *\}/gi;

export const fillTemplate = (template: string, input: Record<Placeholder, string | number>): string =>
  template.replaceAll(placeholders, (_, name: Placeholder) => String(input[name]));

/** @returns what is wrong with a template, as a sentence; undefined if nothing */
export function validateTemplate(template: string): string | undefined {
  const wrong = template.match(anyPlaceholders)?.find((each) => each.replace(placeholders, '') !== '');
  if (wrong === undefined)
    return template.includes('{id}')
      ? undefined
      : `the record must be a template that contains {id}, such as ${usualTemplate}, or the name of a file`;
  const meant = `{${wrong.replaceAll(/[${} ]/g, '').toLowerCase()}}`;
  return meant.match(placeholders)
    ? `the template contains ${wrong}; use ${meant} instead`
    : `the template contains ${wrong}, but only {id}, {number} and {key} are filled in; use a fixed value, or write a "create" function`;
}
