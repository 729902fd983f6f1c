/** The devices of the sample user. */
import { type Signal, signal } from '@preact/signals';
import type { Devices, HistoryTransfer, OwnDevice } from 'model';

const DAY = 86_400_000;

export function sampleDevices(): Devices & { readonly all: Signal<readonly OwnDevice[]> } {
  const device = (name: string, added: number, seen: number): OwnDevice => ({
    id: name,
    name,
    added: Date.now() - added * DAY,
    seen: Date.now() - seen * DAY,
    isThis: false,
    isNew: false,
  });
  const all = signal<readonly OwnDevice[]>([
    { ...device('Android (Chrome)', 200, 0), isThis: true },
    device('Work laptop', 40, 0),
    device('iPhone (Safari)', 180, 25),
  ]);
  const transfers = signal<readonly HistoryTransfer[]>([]);
  return {
    all,
    transfers,
    move: signal(undefined),
    endTransfer: async id => void (transfers.value = transfers.value.filter(one => one.id !== id)),
    rename: async name => void (all.value = all.value.map(one => (one.isThis ? { ...one, name } : one))),
    forget: async id => void (all.value = all.value.filter(one => one.id !== id)),
    dismiss: async id => void (all.value = all.value.map(one => (one.id === id ? { ...one, isNew: false } : one))),
  };
}
