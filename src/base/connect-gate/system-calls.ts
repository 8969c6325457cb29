/**
 * The calls of 64-bit Linux that Node lacks, as described in seccomp_unotify(2) and unix(7). Only the
 * launcher and the thread import this file, because Node warns that `node:ffi` is experimental.
 */
import { dlopen, getRawPointer } from 'node:ffi';

const { functions: libc } = dlopen(null, {
  getxattr: { arguments: ['string', 'string', 'pointer', 'u64'], return: 'i64' },
  ioctl: { arguments: ['i32', 'u64', 'pointer'], return: 'i32' },
  poll: { arguments: ['pointer', 'u64', 'i32'], return: 'i32' },
  prctl: { arguments: ['i32', 'u64', 'u64', 'u64', 'u64'], return: 'i32' },
  recvmsg: { arguments: ['i32', 'pointer', 'i32'], return: 'i64' },
  sendmsg: { arguments: ['i32', 'pointer', 'i32'], return: 'i64' },
  signal: { arguments: ['i32', 'pointer'], return: 'pointer' },
  socketpair: { arguments: ['i32', 'i32', 'i32', 'pointer'], return: 'i32' },
  syscall: { arguments: ['i64', 'u64', 'u64', 'pointer'], return: 'i64' },
});

const numbers =
  process.arch === 'x64'
    ? { architecture: 0xc000003e, connect: 42, seccomp: 317n }
    : { architecture: 0xc00000b7, connect: 203, seccomp: 277n };

const AF_UNIX = 1;
const SOCK_DGRAM = 2;
const SOCK_CLOEXEC = 0x80000;
const SOL_SOCKET = 1;
const SCM_RIGHTS = 1;
const MSG_CMSG_CLOEXEC = 0x40000000;
const POLLIN = 1;
const EACCES = 13;
const PR_SET_NO_NEW_PRIVS = 38;
const SECCOMP_SET_MODE_FILTER = 1n;
const SECCOMP_FILTER_FLAG_SPEC_ALLOW = 4n;
const SECCOMP_FILTER_FLAG_NEW_LISTENER = 8n;
const SECCOMP_RET_USER_NOTIF = 0x7fc00000;
const SECCOMP_RET_ALLOW = 0x7fff0000;
const SECCOMP_IOCTL_NOTIF_RECV = 0xc0502100n;
const SECCOMP_IOCTL_NOTIF_SEND = 0xc0182101n;
const SECCOMP_USER_NOTIF_FLAG_CONTINUE = 1;

/** Outside of the heap, where the garbage collector does not move it. */
const allocate = (bytes: number): Buffer => Buffer.from(new ArrayBuffer(bytes));

/**
 * From now on, each `connect` of this thread and of its descendants waits for `answerCall`.
 * @returns the descriptor for `receiveCall`, or undefined if the kernel refuses
 */
export function holdConnectCalls(): number | undefined {
  const [load, jumpIfEqual, finish] = [0x20, 0x15, 0x06];
  const instructions = [
    { code: load, value: 4 },
    { code: jumpIfEqual, value: numbers.architecture, elseSkip: 3 },
    { code: load, value: 0 },
    { code: jumpIfEqual, value: numbers.connect, elseSkip: 1 },
    { code: finish, value: SECCOMP_RET_USER_NOTIF },
    { code: finish, value: SECCOMP_RET_ALLOW },
  ];
  // A sock_fprog, followed by its instructions.
  const program = allocate(16 + 8 * instructions.length);
  program.writeUInt16LE(instructions.length, 0);
  program.writeBigUInt64LE(getRawPointer(program) + 16n, 8);
  for (const [index, { code, value, elseSkip = 0 }] of instructions.entries()) {
    program.writeUInt16LE(code, 16 + 8 * index);
    program.writeUInt8(elseSkip, 19 + 8 * index);
    program.writeUInt32LE(value, 20 + 8 * index);
  }
  // Without privileges, the kernel accepts a filter only from a process that cannot gain any.
  libc.prctl(PR_SET_NO_NEW_PRIVS, 1n, 0n, 0n, 0n);
  const flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  const listener = Number(libc.syscall(numbers.seccomp, SECCOMP_SET_MODE_FILTER, flags, program));
  return listener < 0 ? undefined : listener;
}

export interface ConnectCall {
  id: bigint;
  thread: number;
  socket: number;
  /** Of the sockaddr, in the memory of the caller. */
  pointer: bigint;
}

/** @returns undefined if the caller was interrupted in the meantime */
export function receiveCall(listener: number): ConnectCall | undefined {
  const notification = allocate(80);
  if (libc.ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, notification) < 0) return undefined;
  return {
    id: notification.readBigUInt64LE(0),
    thread: notification.readUInt32LE(8),
    socket: notification.readInt32LE(32),
    pointer: notification.readBigUInt64LE(40),
  };
}

export function answerCall(listener: number, { id }: ConnectCall, isAllowed: boolean): void {
  const response = allocate(24);
  response.writeBigUInt64LE(id, 0);
  if (isAllowed) response.writeUInt32LE(SECCOMP_USER_NOTIF_FLAG_CONTINUE, 20);
  else response.writeInt32LE(-EACCES, 16);
  libc.ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, response);
}

/** @returns a name such as TCP or UDPv6; empty if the socket is not visible */
export function readProtocol({ thread, socket }: ConnectCall): string {
  const name = allocate(32);
  const length = libc.getxattr(`/proc/${thread}/fd/${socket}`, 'system.sockprotoname', name, 32n);
  return name.toString('latin1', 0, Math.max(0, Number(length) - 1));
}

export function createSocketPair(): [number, number] {
  const pair = allocate(8);
  if (libc.socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, pair) < 0) throw new Error('socketpair failed');
  return [pair.readInt32LE(0), pair.readInt32LE(4)];
}

const descriptorOffset = 72;

/** A msghdr without data, followed by a cmsghdr with one descriptor. */
function createMessage(descriptor: number): Buffer {
  const message = allocate(80);
  message.writeBigUInt64LE(getRawPointer(message) + 56n, 32);
  message.writeBigUInt64LE(24n, 40);
  message.writeBigUInt64LE(20n, 56);
  message.writeInt32LE(SOL_SOCKET, 64);
  message.writeInt32LE(SCM_RIGHTS, 68);
  message.writeInt32LE(descriptor, descriptorOffset);
  return message;
}

export function sendDescriptor(socket: number, descriptor: number): void {
  if (libc.sendmsg(socket, createMessage(descriptor), 0) < 0) throw new Error('sendmsg failed');
}

/** @returns -1 if none came */
export function receiveDescriptor(socket: number): number {
  const message = createMessage(-1);
  libc.recvmsg(socket, message, MSG_CMSG_CLOEXEC);
  return message.readInt32LE(descriptorOffset);
}

/** Blocks this thread. @returns the descriptors that can be read, or that have ended */
export function waitForDescriptors(
  descriptors: readonly number[],
  atMostMs: number,
): { descriptor: number; isReadable: boolean }[] {
  const entries = allocate(8 * descriptors.length);
  for (const [index, descriptor] of descriptors.entries()) {
    entries.writeInt32LE(descriptor, 8 * index);
    entries.writeInt16LE(POLLIN, 8 * index + 4);
  }
  libc.poll(entries, BigInt(descriptors.length), atMostMs);
  return descriptors.flatMap((descriptor, index) => {
    const events = entries.readInt16LE(8 * index + 6);
    return events === 0 ? [] : { descriptor, isReadable: (events & POLLIN) !== 0 };
  });
}

export const restoreSignal = (signal: number): void => void libc.signal(signal, null);
