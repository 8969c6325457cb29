import type { Header } from 'tar-stream';
import type { Node } from '../topology.ts';
import type { Switches } from './switches.ts';

export interface FileEntry {
  header: Header;
  content: Buffer;
}

/** A file in a data directory. The header keeps its owner and mode. */
export interface DiskFile extends FileEntry {
  path: string;
}

/** The data directories of nodes, also of dead ones. Paths are relative to them. */
export interface Files {
  /** The names of the files in a folder; none if it does not exist. */
  list(node: Node, folder: string): Promise<string[]>;
  /** Fails if the file grows at the same time. */
  read(node: Node, path: string): Promise<DiskFile | undefined>;
  write(node: Node, file: DiskFile): Promise<void>;
  /** A folder with its files: the first entry is the folder itself. */
  readFolder(node: Node, path: string): Promise<FileEntry[]>;
  replaceFolder(node: Node, path: string, entries: readonly FileEntry[]): Promise<void>;
  has(node: Node, path: string): Promise<boolean>;
  /** Writes a file that identifies this disk. Kafka and ZooKeeper ignore it. @returns its path */
  mark(node: Node): Promise<string>;
}

export interface DiskSpace {
  sizeBytes: number;
  freeBytes: number;
  /** The system's error message for the last write, or an empty string. */
  writeError: string;
}

/** Disks of a limited size. */
export interface Disks {
  /** Takes all free space, also what was freed since the last call. */
  fill(node: Node): Promise<DiskSpace>;
  /** Returns this space. */
  free(node: Node): Promise<DiskSpace>;
  getSpace(node: Node): Promise<DiskSpace>;
}

export const diskOperations = ['writes', 'flushes'] as const;

export interface DiskDelay {
  /** `stall`: until the delay is switched off. */
  delayMs: number | 'stall';
  operations: readonly (typeof diskOperations)[number][];
  /** Relative to the data directory. */
  folder: string;
}

/** Disks that can be slow. The delay of a process outlives its restart. */
export interface SlowDisks {
  delay(node: Node, delay: DiskDelay): Switches;
  /** Ends all writes and flushes in a folder with an I/O error. */
  fail(node: Node, folder: string): Switches;
  /** Writes a file and flushes it, like the process of the node. */
  measure(node: Node, folder: string): Promise<{ writeMs: number; flushMs: number }>;
}
