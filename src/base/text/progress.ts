import type { Say } from '../say.ts';
import { joinWithAnd } from './words.ts';

const reminderIntervalMs = 15_000;

interface Step {
  activity: string;
  /** How far it is, such as "120 of 230 MB". */
  amount?: string;
}

const running = new Set<Step>();
let reminder: NodeJS.Timeout | undefined;

/**
 * Reports the start and the end of `work`. Meanwhile, one line at regular intervals names all running steps.
 * @param activity such as "pulling apache/kafka:4.4.0"
 */
export async function withProgress<T>(
  say: Say,
  activity: string,
  work: (setAmount: (amount: string) => void) => Promise<T>,
): Promise<T> {
  const step: Step = { activity };
  const startMs = performance.now();
  say(activity);
  if (running.size === 0) reminder = setInterval(() => say(describeRunning()), reminderIntervalMs).unref();
  running.add(step);
  try {
    const result = await work((amount) => {
      step.amount = amount;
    });
    say(`  finished ${activity} after ${Math.ceil((performance.now() - startMs) / 1_000)} s`);
    return result;
  } finally {
    running.delete(step);
    if (running.size === 0) clearInterval(reminder);
  }
}

function describeRunning(): string {
  const steps = Array.from(running, ({ activity, amount }) =>
    amount ? `${activity} (${amount})` : activity,
  );
  return `  still ${joinWithAnd(steps)}`;
}
