/** Checks an edit of any format, by reading the edited text with the readers that read the team's files. */
import { isDeepStrictEqual } from 'node:util';
import { type EditPart, type FileEdit, PatchRefusal, type Values } from './file-edit.ts';

/** Clients refuse some combinations of these settings, such as a heartbeat longer than the session. */
const relatedTimeouts = /timeout|heartbeat|fetch.*wait|poll\.interval|retries/;

const listComments = (text: string): string[] => text.match(/(?<!\S)#.*|^[ \t]*[!;].*/gm) ?? [];
const listVariables = (text: string): string[] => text.match(/\$\{?[\w.-]+/g) ?? [];

export const listDifferences = (a: Values, b: Values): string[] =>
  Object.keys({ ...a, ...b }).filter((name) => a[name] !== b[name]);

/** @throws PatchRefusal unless exactly the wanted values change, and all comments and variables remain */
export function proveEdit(file: FileEdit, part: EditPart, text: string, edited: string): void {
  const [before, after] = [file.read(text), file.read(edited)];
  const isExact =
    listDifferences({ ...before, ...part.wanted }, after).length === 0 &&
    [listComments, listVariables].every((list) => isDeepStrictEqual(list(text), list(edited)));
  if (!isExact) throw new PatchRefusal('layout');
  checkSharedTimeouts(part.wanted, after);

  const isRelated = (name: string): boolean =>
    (part.subject === 'timeouts' && relatedTimeouts.test(name)) ||
    Object.keys(part.wanted).some((wanted) => wanted.endsWith(name));
  const editedProfiles = file.readProfiles?.(edited) ?? [];
  for (const [i, [profile, ownBefore]] of (file.readProfiles?.(text) ?? []).entries()) {
    const [, ownAfter] = editedProfiles[i]!;
    // A profile may inherit all the new values. A mix with values of its own has not been tested.
    const ownNames = [...listDifferences(before, ownBefore), ...listDifferences(after, ownAfter)];
    if (ownNames.some(isRelated) && listDifferences(ownBefore, ownAfter).length > 0)
      throw new PatchRefusal('profile', profile);
  }
}

/** A line without a prefix also reaches the client for which its value was not computed. */
function checkSharedTimeouts(wanted: Values, after: Values): void {
  const fetchWaitMs = Number(after['fetch.max.wait.ms'] ?? after['fetch.wait.max.ms']);
  const name = 'socket.timeout.ms' in wanted ? 'socket.timeout.ms' : 'request.timeout.ms';
  if (Number(wanted[name]) <= fetchWaitMs) throw new PatchRefusal('shared', name);
  // The Java producer refuses to start with a shorter delivery timeout. In librdkafka, 0 means no limit.
  const sendMs = Number(wanted['request.timeout.ms']) + Number(after['linger.ms'] ?? 0);
  if (sendMs > (Number(after['delivery.timeout.ms']) || Infinity))
    throw new PatchRefusal('shared', 'request.timeout.ms');
}
