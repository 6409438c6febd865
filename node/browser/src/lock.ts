// Ownership of a store by one tab of a profile, through a Web Lock.

export interface Owner {
  /** This tab owns the store now. */
  acquired(): void;
  /** Another tab owns it. This one gets it when that tab closes. */
  elsewhere(): void;
}

export class StoreLock {
  private waiting?: AbortController;
  private releaseLock?: () => void;

  constructor(
    private readonly name: string,
    private readonly owner: Owner,
  ) {
    this.request({ ifAvailable: true });
  }

  /** Takes the lock even from a tab that is frozen. The disk refuses that tab's later commits. */
  takeOver(): void {
    if (!this.waiting) return;
    this.waiting.abort();
    this.waiting = undefined;
    this.request({ steal: true });
  }

  /** Lets the next tab have the store. */
  release(): void {
    this.releaseLock?.();
  }

  private wait(): void {
    this.waiting = new AbortController();
    this.request({ signal: this.waiting.signal });
    this.owner.elsewhere();
  }

  private request(options: LockOptions): void {
    let held = false;
    const hold = (lock: Lock | null) => {
      if (!lock) return this.wait();
      held = true;
      this.waiting = undefined;
      return new Promise<void>((resolve) => {
        this.releaseLock = resolve;
        this.owner.acquired();
      });
    };
    navigator.locks.request(this.name, options, hold).catch(() => {
      if (held) this.wait(); // stolen; otherwise takeOver has aborted the request
    });
  }
}
