/** Images write times in many formats, or none, so kafka-chaos adds its own timestamp to each log line. */

/** As in the logs of booted nodes: `2026-01-31T12:00:00,000`. */
export const timestamp = (date: Date): string => date.toISOString().replace('.', ',').replace('Z', '');

/** @param line begins with the time at which Docker or Kubernetes received it */
export function addTime(line: string): string {
  const [, time, text] = /^(\d{4}-\S+(?:Z|[+-]\d\d:\d\d)) (.*)$/.exec(line) ?? [];
  return time === undefined ? line : `[${timestamp(new Date(time))}] ${text}`;
}
