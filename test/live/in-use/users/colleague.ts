/** A colleague's CI jobs. Every two seconds, one creates its topic, and an earlier one deletes its own. */
import { logins } from '../cluster/layout.ts';
import { connectOperator } from '../cluster/operator.ts';
import { repeat } from './repeat.ts';

const kafka = connectOperator(logins.ci);
let job = 0;

await repeat(2_000, async () => {
  await kafka.tryToCreateTopic(`ci-${++job}`).catch(() => {});
  await kafka.deleteTopic(`ci-${job - 2}`);
});
