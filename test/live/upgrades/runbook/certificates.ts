/** The key stores and the trust store of a team's machines. */
import type { Machine } from './machines.ts';

export const storePassword = 'store-secret';

const getKind = ({ name }: Machine) => name.split('-')[0]!;

/** The machines of each kind share a certificate, and everybody trusts all three. */
export async function installCertificates(machines: Machine[]) {
  const [first] = machines as [Machine];
  for (const [kind, ofKind] of Map.groupBy(machines, getKind)) {
    const keytool = `keytool -storepass ${storePassword} -alias ${kind}`;
    await first.run(`${keytool} -keystore ${kind}.p12 -genkeypair -keyalg EC -dname CN=${kind} -ext SAN=${ofKind.map(({ name }) => `dns:${name}`)} &&
      ${keytool} -keystore ${kind}.p12 -exportcert -rfc | ${keytool} -keystore trusted.p12 -importcert -noprompt`);
  }
  for (const machine of machines) {
    const stores = { own: getKind(machine), broker: 'broker', trusted: 'trusted' };
    for (const [name, source] of Object.entries(stores))
      await machine.run(`echo '${await first.run(`base64 ${source}.p12`)}' | base64 -d > ${name}.p12`);
  }
}
