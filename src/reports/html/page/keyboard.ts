/** Charts without a mouse: the arrow keys move the cursor, + and − zoom around it, and 0 shows everything. */
import type uPlot from 'uplot';

/** The visible part of the time axis, in seconds. */
export interface Zoom {
  min: number;
  max: number;
}

/** From the left edge to the right one. */
const steps = 50;
const directions: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };
const zoomFactors: Readonly<Record<string, number>> = { '+': 0.5, '=': 0.5, '-': 2, '0': Infinity };
const narrowestSeconds = 0.05;

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

/** In a narrower zoom, a bar would be millions of pixels wide, and drawing it would block the page. */
export function limitZoom({ min, max }: Zoom, whole: Zoom): Zoom {
  const width = Math.max(narrowestSeconds, max - min);
  if (width >= whole.max - whole.min) return whole;
  const from = clamp((min + max - width) / 2, whole.min, whole.max - width);
  return { min: from, max: from + width };
}

/** @param reading shows the values under the cursor */
export function followKeys(
  plot: uPlot,
  place: HTMLElement,
  reading: HTMLElement,
  { whole, onZoom }: { whole: Zoom; onZoom(zoom: Zoom): void },
): void {
  let seconds = clamp(0, whole.min, whole.max);
  const showCursor = () => plot.setCursor({ left: plot.valToPos(seconds, 'x'), top: 1 });
  place.addEventListener('focus', () => {
    // Otherwise screen readers would read all charts at once.
    reading.setAttribute('role', 'status');
  });
  place.addEventListener('blur', () => {
    reading.removeAttribute('role');
    plot.setCursor({ left: -10, top: -10 });
  });
  place.addEventListener('keydown', (event) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || !(key in directions || key in zoomFactors)) return;
    event.preventDefault();
    const { min = whole.min, max = whole.max } = plot.scales.x!;
    const step = ((directions[key] ?? 0) * (max - min)) / steps;
    seconds = clamp(clamp(seconds, min, max) + step, whole.min, whole.max);
    if (key in zoomFactors || seconds < min || seconds > max) {
      const half = ((max - min) * (zoomFactors[key] ?? 1)) / 2;
      onZoom({ min: seconds - half, max: seconds + half });
    }
    // uPlot applies a zoom in a microtask.
    queueMicrotask(showCursor);
  });
}
