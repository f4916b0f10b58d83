// Stores a trustee's recovery codes and related facts on this device, also after signing out. Browsers can refuse or
// clear storage, so the printed recovery sheet is the master copy.
import { deviceStorage } from "../storage";

/** The values kept under a name, the newest first. */
export function storedValues(name: string): string[] {
  try {
    return JSON.parse(deviceStorage.getItem(`trustee/${name}`) ?? "[]");
  } catch {
    return [];
  }
}

export function storeValue(name: string, value: string): void {
  deviceStorage.setItem(
    `trustee/${name}`,
    JSON.stringify([value, ...storedValues(name).filter((one) => one !== value)]),
  );
}
