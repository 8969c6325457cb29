/**
 * The entry point, and the only JavaScript of this project: it works with any Node, installs what is missing,
 * and starts a Node that can run TypeScript.
 *
 *     node src/start.mjs SCRIPT.ts [argument…]        runs a script of this project
 *     node src/start.mjs --run TOOL [argument…]       runs a tool of node_modules/.bin
 *     node src/start.mjs --install                    installs everything, and runs nothing
 *     node src/start.mjs --prepare SCRIPT.ts          runs a script if npm makes a package of this clone: see `prepare`
 *
 * A modern Node replaces itself with execve, so that no process stays in between. An old Node cannot, and
 * waits as the parent.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { connect, createServer } from 'node:net';
import { constants as system, tmpdir } from 'node:os';
import { delimiter, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Histories are streams of short-lived objects. With V8's default on a big machine, checking one needs a
 * third more memory and more time (npm run bench -- check). Small collections are also short, which keeps the
 * probe on schedule.
 */
const smallYoungGeneration = '--max-semi-space-size=8';
const oldestNode = 26;
const isNodeModern = Number.parseInt(process.versions.node, 10) >= oldestNode;
const root = dirname(dirname(fileURLToPath(import.meta.url)));
const lockFile = join(root, 'package-lock.json');
const modules = join(root, 'node_modules');
/** Written last, so that an incomplete installation does not have it. */
const stamp = join(modules, '.kafka-chaos-installed');
const bins = join(modules, '.bin');
/** Exists while npm adds the test tools, so that an incomplete installation of them is noticed. */
const unfinishedTools = join(modules, '.kafka-chaos-unfinished');
/** Only for a machine whose own Node is too old. npm leaves a folder alone if its name starts with a dot. */
const nodeFolder = join(modules, '.node');
const installedNode = join(nodeFolder, 'bin', process.platform === 'win32' ? 'node.exe' : 'node');
const needsInstalledNode = !isNodeModern || process.execPath.startsWith(modules);
/** In a clone, they bundle the script of report.html. A package has it ready. */
const reportTools = ['esbuild', 'uplot'];

const [first, ...rest] = process.argv.slice(2);
if (first === '--prepare') await prepare(rest);
else if (first === '--install') await install({ needsTestTools: true });
else await start([first, ...rest]);

async function start(command) {
  await install({ needsTestTools: command[0] !== 'src/cli.ts' });
  runWithModernNode(command);
}

/**
 * npm's script `prepare` runs after `npm ci` in a clone, where nothing has to be built. It runs again when
 * `npm install git+…` makes a package of its own clone: npm was started in another folder then.
 */
async function prepare(command) {
  const isElsewhere = relative(root, process.env.INIT_CWD ?? root).startsWith('..');
  // For these commands, the script `prepack` has built the package already.
  const isPacking = isElsewhere && !['pack', 'publish'].includes(process.env.npm_command);
  // npm has just installed the dependencies. Without those for development, they are incomplete.
  const isComplete = isExecutable(join(bins, 'tsc'));
  if (isComplete) markInstalled({ withTestTools: true });
  if (isPacking) await start(command);
  else if (isComplete) await install({ needsTestTools: true });
}

/**
 * Installs the npm dependencies and a modern Node, if they are missing. Programs that start at the same time
 * wait for each other.
 */
async function install({ needsTestTools }) {
  const hasPackages = () => hasStamp() && (!needsTestTools || hasTestTools());
  const hasNode = () => !needsInstalledNode || isExecutable(installedNode);
  if (hasPackages() && hasNode()) return;
  const { unlock, descriptor } = await lock(`kafka-chaos-install-${sha256(root).slice(0, 16)}`);
  try {
    if (!hasStamp()) rmSync(modules, { recursive: true, force: true });
    const [arePackagesInstalled, isNodeInstalled] = await Promise.all([
      hasPackages() || installPackages(needsTestTools, descriptor),
      hasNode() || installNode(descriptor),
    ]);
    if (!arePackagesInstalled) stop('npm install failed; fix the problem above and try again');
    if (!isNodeInstalled)
      stop(`this is Node ${process.versions.node}; install Node ${oldestNode} or newer and try again`);
    if (needsInstalledNode) linkNode();
  } finally {
    unlock();
  }
}

function hasTestTools() {
  return isExecutable(join(bins, 'tsc')) && !existsSync(unfinishedTools);
}

function markInstalled({ withTestTools }) {
  if (withTestTools) rmSync(unfinishedTools, { force: true });
  writeFileSync(stamp, wantedStamp());
}

/**
 * Installs the versions of package-lock.json. Unlike `npm ci`, it keeps the packages that a running program
 * uses.
 * @returns whether it has succeeded
 */
async function installPackages(needsTestTools, lockDescriptor) {
  console.error(`kafka-chaos: installing the npm dependencies${needsTestTools ? ' and the test tools' : ''}`);
  const { packages } = JSON.parse(readFileSync(lockFile, 'utf8'));
  const locked = (name) => `${name}@${packages[`node_modules/${name}`].version}`;
  const choice = needsTestTools
    ? ['--include=dev']
    : ['--omit=dev', '--save-prod', ...reportTools.map(locked)];
  mkdirSync(modules, { recursive: true });
  if (needsTestTools) writeFileSync(unfinishedTools, '');
  const hasSucceeded = await runNpm(choice, lockDescriptor);
  if (hasSucceeded) markInstalled({ withTestTools: needsTestTools });
  return hasSucceeded;
}

/**
 * Node is not among the dependencies, because `npm ci` would fail on each platform for which npm lacks the
 * locked version, even if the machine has a modern Node.
 * @returns whether it has succeeded
 */
async function installNode(lockDescriptor) {
  const target = `${process.platform === 'win32' ? 'win' : process.platform}-${process.arch}`;
  const name = target === 'darwin-arm64' ? `node-bin-${target}` : `node-${target}`;
  console.error(`kafka-chaos: installing Node ${oldestNode} into node_modules`);
  rmSync(nodeFolder, { recursive: true, force: true });
  const options = ['--prefix', relative(root, nodeFolder), '--no-bin-links', '--no-global'];
  if (!(await runNpm([`${name}@${oldestNode}`, ...options], lockDescriptor))) return false;
  renameSync(join(nodeFolder, 'node_modules', name, 'bin'), dirname(installedNode));
  return true;
}

/**
 * For npx and the scripts of package.json, and for scripts that expect npm's package "node". Only the file is
 * linked: when npm removes a link to a folder, it also removes that folder.
 */
function linkNode() {
  if (process.platform === 'win32') return;
  for (const folder of [bins, join(modules, 'node', 'bin')]) {
    mkdirSync(folder, { recursive: true });
    rmSync(join(folder, 'node'), { force: true });
    symlinkSync(relative(folder, installedNode), join(folder, 'node'));
  }
}

/** Runs `npm install`. @returns whether it has succeeded */
function runNpm(args, lockDescriptor) {
  // npm must not run on the Node in node_modules, because that one may be missing.
  const path = process.env.PATH.split(delimiter).filter((each) => !each.startsWith(modules));
  const options = ['--no-save', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
  const npm = spawn('npm', ['install', ...args, ...options], {
    cwd: root,
    env: { ...process.env, PATH: path.join(delimiter) },
    // npm inherits the lock: if this process is killed, npm keeps running, and the next program has to wait
    // for it.
    stdio: ['ignore', 2, 2, lockDescriptor],
    shell: process.platform === 'win32',
    timeout: 60 * 60_000,
  });
  npm.on('error', ({ message }) => console.error(message));
  return new Promise((resolve) => npm.on('close', (status) => resolve(status === 0)));
}

function hasStamp() {
  try {
    return readFileSync(stamp, 'utf8') === wantedStamp();
  } catch {
    return false;
  }
}

function wantedStamp() {
  return sha256(readFileSync(lockFile));
}

function sha256(content) {
  return createHash('sha256').update(content).digest('hex');
}

/**
 * A listening socket as a lock, which ends with its process. Other processes connect and wait until it is
 * closed.
 */
async function lock(name) {
  const path =
    process.platform === 'linux'
      ? `\0${name}`
      : process.platform === 'win32'
        ? `\\\\.\\pipe\\${name}`
        : join(tmpdir(), name);
  for (;;) {
    const waiting = new Set();
    const server = createServer((socket) => waiting.add(socket.on('error', () => {})));
    const locked = await new Promise((resolve, reject) =>
      server
        .once('error', (error) => (error.code === 'EADDRINUSE' ? resolve(false) : reject(error)))
        .listen(path, () => resolve(true)),
    );
    if (locked) {
      const unlock = () => {
        server.close();
        for (const socket of waiting) socket.destroy();
      };
      return { unlock, descriptor: server._handle.fd > 2 ? server._handle.fd : 'ignore' };
    }
    const error = await new Promise((resolve) =>
      connect(path).on('error', resolve).on('close', resolve).resume(),
    );
    // Where the socket is a file, the file remains after its process.
    if (error?.code === 'ECONNREFUSED' && !path.startsWith('\0')) rmSync(path, { force: true });
  }
}

function runWithModernNode([first, ...rest]) {
  if (first === undefined) stop('specify the path of a script, or --run and the name of a tool');
  const node = needsInstalledNode ? installedNode : process.execPath;
  const command =
    first === '--run' ? [tool(rest[0]), ...rest.slice(1)] : [smallYoungGeneration, first, ...rest];
  const env = {
    // Node keeps compiled modules there, which halves the time to load the program.
    NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'),
    ...process.env,
    // Child processes that the script starts as `node` get the same version. The folder of the machine's own
    // Node stays in its place: /usr/bin must not hide the Python of a virtual environment.
    ...(needsInstalledNode && { PATH: [dirname(node), process.env.PATH].join(delimiter) }),
  };
  if (process.execve && process.platform !== 'win32') process.execve(node, [node, ...command], env);
  else runAsChild(node, command, env);
}

function tool(name) {
  const path = join(bins, name ?? '');
  if (name === undefined || !isExecutable(path)) stop(`there is no tool "${name}" in node_modules/.bin`);
  return realpathSync(path);
}

/**
 * In a terminal, Ctrl-C reaches the child too, so this process only waits. Without a terminal, and for other
 * signals, it forwards the signal. If this process is killed, Linux ends the child.
 */
function runAsChild(node, command, env) {
  const setpriv = '/usr/bin/setpriv';
  const [file, ...args] = isExecutable(setpriv)
    ? [setpriv, '--pdeathsig', 'TERM', node, ...command]
    : [node, ...command];
  const child = spawn(file, args, { env, stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => (signal === 'SIGINT' && hasTerminal() ? undefined : child.kill(signal)));
  }
  child.on('error', (error) => stop(error.message));
  child.on('exit', (status, signal) => process.exit(status ?? 128 + system.signals[signal]));
}

function hasTerminal() {
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function stop(reason) {
  console.error(`kafka-chaos: ${reason}`);
  process.exit(2);
}
