/**
 * The names of the elements and the texts of an XML document, in order.
 * @throws Error if it is not well-formed
 */
export function parsedXml(xml: string): { elements: string[]; texts: string[] } {
  const elements: string[] = [];
  const texts: string[] = [];
  const open: string[] = [];
  const token = /<\/([\w-]+)>|<([\w-]+)((?:\s+[\w:-]+="[^"<]*")*)\s*(\/?)>|([^<]+)|<!--[^-]*(?:-[^-]+)*-->/gy;
  let at = 0;
  for (const match of xml.matchAll(token)) {
    at = match.index + match[0].length;
    const [, closed, opened, attributes = '', isEmpty, text] = match;
    for (const part of [attributes, text ?? '']) {
      if (/&(?!(amp|lt|gt|quot|apos);)/.test(part)) throw new Error(`unknown entity: ${part}`);
    }
    if (closed !== undefined && open.pop() !== closed) throw new Error(`unexpected end tag: ${closed}`);
    if (opened !== undefined) elements.push(opened);
    if (opened !== undefined && isEmpty === '') open.push(opened);
    if (text !== undefined && open.length > 0) texts.push(text);
  }
  if (at !== xml.length) throw new Error(`invalid XML: ${xml.slice(at, at + 40)}`);
  if (open.length > 0) throw new Error(`missing end tag: ${open.join(', ')}`);
  return { elements, texts };
}
