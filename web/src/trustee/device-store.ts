// Stores a trustee's recovery codes and related facts on this device, also after signing out. Browsers can refuse or
// clear storage, so the printed recovery sheet is the master copy.
import { deviceStorage } from "../storage";

/** The values kept under a name, the newest first. */
export function kept(name: string): string[] {
  try {
    return JSON.parse(deviceStorage.getItem(`trustee/${name}`) ?? "[]");
  } catch {
    return [];
  }
}

export function keep(name: string, value: string): void {
  deviceStorage.setItem(`trustee/${name}`, JSON.stringify([value, ...kept(name).filter((one) => one !== value)]));
}
