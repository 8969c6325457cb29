export const servers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');

/** The variable has the form "name=value;name=value". */
export function readSettings(variable) {
  const pairs = (process.env[variable] ?? '').matchAll(/([^;=]+)=([^;]*)/g);
  return Object.fromEntries(pairs.map(([, name, value]) => [name, JSON.parse(value)]));
}
