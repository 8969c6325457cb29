/**
 * Tests, and the programs that they start, see the same terminal, time zone and language on every machine.
 */

const ofUser =
  /^(COLUMNS|LINES|(FORCE|NO)_COLOR|LANGUAGE|LC_\w+|GITHUB_ACTIONS|GITLAB_CI|COMPOSE_\w+|(SPRING|QUARKUS)_\w+)$/;

for (const name of Object.keys(process.env)) if (ofUser.test(name)) delete process.env[name];
// Not UTC, which would hide a local time in a result.
Object.assign(process.env, { TZ: 'Asia/Kolkata', LANG: 'C.UTF-8', FORCE_COLOR: '0' });
