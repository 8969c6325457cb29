/** Lines of the progress that tests wait for. They come from the source, so that it can reword them. */
import { phaseMessages, probingMessage } from '../../src/runner/loop/recorder.ts';

export const moments = {
  probing: probingMessage,
  warmUp: phaseMessages['warm-up']!,
  healing: phaseMessages.healing!,
  recovery: phaseMessages.recovery!,
  finalRead: phaseMessages['final-read']!,
};
