import { expect, test } from 'vitest';
import {
  aside,
  bold,
  type Content,
  chart,
  code,
  collapsed,
  command,
  finding,
  group,
  link,
  list,
  mark,
  numberedList,
  paragraph,
  rows,
  section,
  shape,
  table,
} from '../../../src/base/document/blocks.ts';
import { renderHtml, toMarkup } from '../../../src/base/document/html.ts';
import { renderMarkdown } from '../../../src/base/document/markdown.ts';
import { renderTerminal } from '../../../src/base/document/terminal.ts';

const toHtml = (content: Content): string =>
  renderHtml(content)
    .map((element) => toMarkup(element))
    .join('\n');

const long =
  'Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.';

const page = [
  paragraph(mark('failed', ''), ' ', bold('1 of 2 experiments fails your checks')),
  finding('failed', bold('The session timeout is too long'), [long, ['Run ', code('kafka-chaos run a')]], 1),
  table({
    title: 'outages',
    heads: ['Experiment', 'Writes'],
    rows: [
      [link('kill-leader', '#/run/0.1'), '9.2 s'],
      ['stop-broker', 'none'],
    ],
    signs: [mark('failed', ''), mark('passed', '')],
  }),
  aside(long),
  rows([
    ['Fault', 'killed broker-1'],
    ['', long],
  ]),
  section('What must change', numberedList([long, 'Restart.']), command(['# why', 'a=1'], 'properties')),
  collapsed('Evidence', group('Before:', list(['one', 'two'])), chart(shape('svg', { role: 'img' }))),
  section('Left out', false, '', list([]), table({ heads: ['a'], rows: [] })),
];

test('a page in the terminal', () => {
  expect(renderTerminal(page)).toMatchInlineSnapshot(`
    "✗ 1 of 2 experiments fails your checks

      1. The session timeout is too long
         Writes were unavailable until the controller had fenced the broker, which
           took 9.2 s in this run.
         Run kafka-chaos run a

      Experiment    Writes
    ✗ kill-leader   9.2 s
    ✓ stop-broker   none

      Writes were unavailable until the controller had fenced the broker, which
        took 9.2 s in this run.

      Fault  killed broker-1
             Writes were unavailable until the controller had fenced the broker,
             which took 9.2 s in this run.

    What must change
      1. Writes were unavailable until the controller had fenced the broker, which
         took 9.2 s in this run.
      2. Restart.
      # why
      a=1

    Evidence
      Before:
      - one
      - two"
  `);
});

test('a page in Markdown', () => {
  expect(renderMarkdown(page)).toMatchInlineSnapshot(`
    "❌ **1 of 2 experiments fails your checks**

    1. **The session timeout is too long**
        - Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.
        - Run \`kafka-chaos run a\`

    |  | Experiment | Writes |
    | --- | --- | --- |
    | ❌ | kill-leader | 9.2 s |
    | ✅ | stop-broker | none |

    Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.

    - **Fault:** killed broker-1
        - Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.

    # What must change

    1. Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.
    2. Restart.

    \`\`\`properties
    # why
    a=1
    \`\`\`

    # Evidence

    Before:

    - one
    - two
    "
  `);
});

test('a page in HTML', () => {
  expect(toHtml(page)).toMatchInlineSnapshot(`
    "<p><span class="outcome is-failed"><span class="sign" aria-hidden="false">✗</span></span> <b>1 of 2 experiments fails your checks</b></p>

    <div class="reasons is-failed"><b>1.</b><ul><li><b>The session timeout is too long</b></li>
    <li>Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.</li>
    <li>Run <code>kafka-chaos run a</code></li>
    </ul></div>
    <div class="scroll" tabindex="0" role="region" aria-label="outages"><table><caption class="unseen">outages</caption><thead><tr><th scope="col"></th><th scope="col">Experiment</th><th scope="col">Writes</th></tr>
    </thead><tbody><tr><th scope="row"><span class="outcome is-failed"><span class="sign" aria-hidden="false">✗</span></span></th><td><a href="#/run/0.1">kill-leader</a></td><td>9.2 s</td></tr>
    <tr><th scope="row"><span class="outcome is-passed"><span class="sign" aria-hidden="false">✓</span></span></th><td>stop-broker</td><td>none</td></tr>
    </tbody></table></div>
    <p class="aside">Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.</p>

    <dl class="summary"><div><dt>Fault</dt><dd>killed broker-1</dd></div><div><dt></dt><dd>Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.</dd></div></dl>
    <section><h2>What must change</h2>
    <ol><li>Writes were unavailable until the controller had fenced the broker, which took 9.2 s in this run.</li>
    <li>Restart.</li>
    </ol><pre tabindex="0"><span class="comment"># why</span>
    a=1</pre>
    </section>
    <details><summary>Evidence</summary><div><p>Before:</p>
    <ul><li>one</li>
    <li>two</li>
    </ul></div><svg role="img"/></details>"
  `);
});

const writeEverywhere = (text: string): Content => [
  section(text, text, aside(text), list([text, bold(text), mark('failed', text), link(text, 'a.md')])),
  finding('failed', text, [text]),
  rows([[text, text]]),
  table({ title: text, heads: [text], rows: [[text]] }),
];

test('the text of users stays text in HTML', () => {
  const text = '"><script>alert(1)</script>';
  const html = toHtml([writeEverywhere(text), paragraph(code(text), link('a', text)), command([text])]);
  expect(html).not.toContain('<script');
  expect(html).not.toContain('""');
});

test('the text of users stays text in Markdown', () => {
  const markdown = renderMarkdown(writeEverywhere('<img> [x](y)\n# a | b'));
  expect(markdown).not.toMatch(/(?<!\\)<img|(?<!\\)\[x|^# a|a \| b/m);
  expect(renderMarkdown(command(['```', '<img>']))).toBe('````\n```\n<img>\n````\n');
  expect(renderMarkdown(paragraph(code('`\n<img>')))).toBe('`` ` <img> ``\n');
  expect(renderMarkdown(table({ heads: ['a'], rows: [[code('b | c')]] }))).toContain('| `b \\| c` |');
});

test('the commands of other programs do not reach the terminal', () => {
  const text = '\u001b[2Jred';
  expect(renderTerminal(writeEverywhere(text), command([text]))).not.toContain('\u001b');
});
