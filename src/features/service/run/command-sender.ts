import { describeEnding } from '../../../base/launch.ts';
import { lastLines } from '../../../base/run-command.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { formatDuration } from '../../../base/text/words.ts';
import { parseCommand } from '../command.ts';
import { answerWithinMs, commandInlet, commandSource } from '../endpoint.ts';
import type { InputSender } from './input-sender.ts';
import { type CommandContext, launchCommand } from './launch-command.ts';
import type { RecordFormat } from './records.ts';

/** Only the exit status 0 is an acknowledgement. A command that fails may have written its input before. */
export function openCommandSender(
  text: string,
  format: Pick<RecordFormat, 'fill' | 'returned'>,
  scene: CommandContext & { signal: AbortSignal },
): InputSender {
  const { service, line } = parseCommand(text);
  return {
    name: commandInlet,
    maxInFlight: 16,
    place: () => ({ source: commandSource, partition: 0 }),
    async send({ value }, number) {
      using expected = format.returned?.expect(number);
      const timeout = AbortSignal.timeout(answerWithinMs);
      const options = { input: value, signal: AbortSignal.any([scene.signal, timeout]) };
      try {
        const command = { service, line: format.fill(line, number) };
        const { ending, stdout, stderr } = await launchCommand(command, scene, options);
        if (ending === undefined)
          throw new Error(`it did not finish within ${formatDuration(answerWithinMs)}`);
        if (ending.status !== 0)
          throw new Error(`it ${describeEnding(ending)}: ${lastLines(maskText(stderr || stdout))}`);
        expected?.read({ body: stdout });
        return { outcome: 'ok' };
      } catch (error) {
        return { outcome: 'unknown', error: { name: (error as Error).message } };
      }
    },
    async close() {},
  };
}
