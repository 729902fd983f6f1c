import type { Parley } from '../../../model';
import { copyText } from '../../components/clipboard';
import { errorLog } from '../../shared/environment';

/** @param parley null if the engine has not started */
export function diagnosticsOf(parley: Parley | null): string {
  const script = document.querySelector<HTMLScriptElement>('script[src^="client/main"]');
  const build = /main-(\w+)\.js$/.exec(script?.src ?? '')?.[1];
  const all = { build, browser: navigator.userAgent, ...parley?.diagnostics(), errors: errorLog.list() };
  return JSON.stringify(all, undefined, 2);
}

export const copyDiagnostics = (parley: Parley | null): void => void copyText(diagnosticsOf(parley));
