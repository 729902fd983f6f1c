import type { ReadonlySignal } from '@preact/signals';
import type { TransferOutcome } from '../../../model';
import { DAY } from '../../base/time';
import type { Transfer } from '../../store/documents';
import type { StorageMonitor } from '../../store/storage-monitor';
import type { Status } from '../../store/status';
import type { Chats } from '../../sync/chats';
import type { ArchiveParts } from '../archive/contents';
import type { Files } from '../files/files';
import { Notes } from './notes';
import { withdraw } from './parts';

/** The inactivity timeout of a transfer, so that its files do not stay on the nodes. */
const TIMEOUT_MS = 7 * DAY;

const OUTCOMES: readonly TransferOutcome[] = ['done', 'stopped', 'no_space', 'damaged', 'expired'];

export interface TransferParts extends ArchiveParts {
  readonly status: ReadonlySignal<Status>;
  readonly room: StorageMonitor;
  readonly chats: Chats;
  readonly files: Files;
}

/** The base class of a transfer's sender and receiver. Each step can be retried after a failure or a crash. */
export abstract class Side {
  protected readonly notes: Notes;

  constructor(
    protected readonly parts: TransferParts,
    protected readonly id: string,
  ) {
    this.notes = new Notes(parts.session, this.state);
  }

  /** Sends or stores a part. Returns false if this side has to wait. */
  protected abstract advance(signal: AbortSignal): Promise<boolean>;

  /** The ids of the files that may still be on the nodes. */
  protected abstract filesLeft(): Promise<readonly string[]>;

  protected get tables() {
    return this.parts.session.store.tables;
  }

  protected get state(): Transfer {
    return this.tables.transfer.peekRequired(this.id);
  }

  protected async change(fields: Partial<Transfer>): Promise<void> {
    await this.tables.transfer.change(this.id, old => old && { ...old, ...fields });
  }

  /** Ends the transfer. The first outcome wins, since the user may have stopped it meanwhile. */
  protected async end(said: TransferOutcome, active = this.parts.session.env.now()): Promise<true> {
    const outcome = OUTCOMES.includes(said) ? said : 'damaged';
    await this.tables.transfer.change(this.id, old => (old && !old.outcome ? { ...old, outcome, active } : old));
    return true;
  }

  /** Performs the next step of the transfer. Returns false if it is idle. */
  async step(signal: AbortSignal): Promise<boolean> {
    if (this.state.outcome) return this.cleanUp();
    if (await this.advance(signal)) return true;
    return this.parts.session.env.now() - this.state.active > TIMEOUT_MS && this.end('expired');
  }

  private async cleanUp(): Promise<true> {
    const { count, outcome } = this.state;
    await withdraw(this.parts, await this.filesLeft());
    await this.notes.send({ count, end: outcome });
    await this.tables.transfer.change(this.id, old =>
      old && !old.dismissed ? { ...old, secret: undefined, parts: undefined } : undefined,
    );
    return true;
  }
}
