/** An operator who knows the machines, and otherwise does exactly what runbook.md says. */
import { parse, stringify } from 'dot-properties';
import { expect } from 'vitest';
import { storePassword } from './certificates.ts';
import type { Machine } from './machines.ts';

export interface Node {
  machine: Machine;
  role: 'broker' | 'controller' | 'ZooKeeper server';
  /** The answers to the variables of the runbook. */
  variables: Record<string, string>;
}

const checkWithinMs = 120_000;

export async function hireOperator(runbook: string, nodes: Node[]) {
  const sections = runbook.split(/^## /m);
  const findSection = (title: RegExp) => sections.find((section) => title.test(section.split('\n')[0]!))!;
  const declarations = listCode(findSection(/^Variables/))[0]!.code;
  for (const { machine, variables } of nodes) {
    const filled = declarations.replaceAll(/^(\w+)=''/gm, (empty, name) =>
      name in variables ? `${name}='${variables[name]}'` : empty,
    );
    await machine.write('variables.sh', filled);
  }
  const firstBroker = nodes.find(({ role }) => role === 'broker')!;

  async function follow(instructions: string) {
    for (const task of instructions.split(/^\*\*On /m).slice(1)) {
      const [, howMany, role] = /^(each|one) (broker|controller|ZooKeeper server)/.exec(task)!;
      const ofRole = nodes.filter((node) => node.role === role).slice(0, howMany === 'one' ? 1 : undefined);
      const execute = async (node: Node) => {
        for (const block of listCode(task)) await executeBlock(block, node, firstBroker);
      };
      if (/^[^*]*all at once/.test(task)) await Promise.all(ofRole.map(execute));
      else await executeInTurn(ofRole, execute, /search the logs .* for "(.+?)"/.exec(task)?.[1]);
    }
  }

  const titles = sections.map((section) => section.split('\n')[0]!).filter((title) => /^Step/.test(title));
  const findStep = (title: RegExp) => titles.findIndex((each) => title.test(each)) + 1;
  const readStep = (number: number) => findSection(new RegExp(`^Step ${number}:`)).split('### Way back');

  async function followWayBack(number: number, toStep: number) {
    console.log(`Way back of ${titles[number - 1]}`);
    const wayBack = readStep(number)[1]!;
    await follow(wayBack);
    const further = Number(/ollow the way back of step (\d+)/.exec(wayBack)?.[1]);
    if (further >= toStep) await followWayBack(further, toStep);
  }

  return {
    /** Both steps are included. */
    async followSteps(first: RegExp, last: RegExp) {
      expect([findStep(first), findStep(last)]).not.toContain(0);
      for (let number = findStep(first); number <= findStep(last); number++) {
        console.log(titles[number - 1]);
        await follow(readStep(number)[0]!);
      }
    },
    goBack: (from: RegExp, to: RegExp) => followWayBack(findStep(from), findStep(to)),
  };
}

/** @param symptom if replicas stay out of sync, the broker that has logged this text is the next in turn */
async function executeInTurn(nodes: Node[], execute: (node: Node) => Promise<void>, symptom?: string) {
  let waiting = [...nodes];
  while (waiting.length > 0) {
    try {
      await execute(waiting.shift()!);
    } catch (error) {
      if (symptom === undefined || !`${error}`.includes('All replicas are in sync')) throw error;
      const stuck = await findNodeThatLogged(waiting, symptom);
      if (stuck === undefined) throw error;
      console.log(`${stuck.machine.name} has logged "${symptom}", so it is restarted next`);
      waiting = [stuck, ...waiting.filter((node) => node !== stuck)];
    }
  }
}

async function findNodeThatLogged(nodes: Node[], text: string) {
  for (const node of nodes) if ((await node.machine.run('cat logs/*')).includes(text)) return node;
}

const listCode = (markdown: string) =>
  Array.from(markdown.matchAll(/^```(\w+)\n(.*?)\n```$/gms), ([, language, code]) => ({
    language: language!,
    code: code!,
  }));

const runInShell = ({ machine }: Node, script: string) => machine.run(`. ./variables.sh\n${script}`);

const readFile = async (node: Node) =>
  parse(await runInShell(node, 'cat "$CONFIG"')) as Record<string, string>;

async function executeBlock(
  { language, code }: { language: string; code: string },
  node: Node,
  broker: Node,
) {
  if (language === 'sh') return await (code.startsWith('# ') ? check(code, node) : runInShell(node, code));
  const filled = await fillIn(code, node, broker);
  const content = language === 'diff' ? applyDiff(filled, await readFile(node)) : filled;
  await node.machine.write(node.variables.CONFIG!, `${content}\n`);
}

async function check(code: string, node: Node) {
  for (const [, comment, output, command] of code.matchAll(/^# (.* Prints (\S+))\.\n(.*)$/gm)) {
    const expected = output === 'nothing' ? '' : await runInShell(node, `printf %s ${output}`);
    // A tool that fails also prints nothing.
    const print = () => runInShell(node, command!).catch((error) => error.stdout || `${error.message}`);
    await expect
      .poll(async () => (await print()).trim(), {
        timeout: checkWithinMs,
        interval: 1_000,
        message: `${node.machine.name}: ${comment}`,
      })
      .toBe(expected);
  }
}

async function fillIn(code: string, node: Node, broker: Node) {
  const names = Array.from(code.matchAll(/\$\{([A-Z_]+)\}/g), ([, name]) => name!);
  const values = new Map<string, string>();
  for (const name of names) values.set(name, await runInShell(node, `printf %s "\${${name}:?}"`));
  const ofBroker = await readFile(broker);
  return code
    .replaceAll(/\$\{([A-Z_]+)\}/g, (_, name) => values.get(name)!)
    .replaceAll('<a new password>', 'quorum-secret')
    .replaceAll('<the password of this store>', storePassword)
    .replaceAll(/<your ([\w.-]+)>/g, (_, key) => ofBroker[key] ?? expect.fail(`no broker has ${key}`));
}

function applyDiff(diff: string, file: Record<string, string>) {
  const readLines = (sign: string) =>
    parse(diff.replaceAll(new RegExp(`^[^${sign}].*|^.`, 'gm'), '')) as Record<string, string>;
  for (const [key, value] of Object.entries(readLines('-'))) {
    expect(file).toHaveProperty([key], value.includes('***') ? expect.any(String) : value);
    delete file[key];
  }
  const added = readLines('+');
  expect(Object.keys(added).filter((key) => key in file)).toEqual([]);
  return stringify({ ...file, ...added }, { keySep: '=', lineWidth: null });
}
