// The facts that a trustee's device stores with their code: the group's fingerprint, the public log's key, and the
// totals that it has decrypted ("opened"). Each is a letter and hex digits, as on the recovery sheet:
// docs/formats/secret-ballots.md.
import { storedValues, storeValue } from "./device-store";

export class TrusteeMemory {
  private readonly name: string;

  constructor(code: string) {
    this.name = `facts/${code}`;
  }

  /** The newest first. */
  get facts(): string[] {
    return storedValues(this.name);
  }

  /** The fingerprint of the list of trustees that this code has signed. */
  get group(): string | undefined {
    return this.newest("g");
  }

  get logKey(): string | undefined {
    return this.newest("k");
  }

  /** The public key of the share that this device has made. It is not on the sheet. */
  get shareKey(): string | undefined {
    return storedValues(`${this.name}/share`)[0];
  }

  rememberShareKey(key: string): void {
    storeValue(`${this.name}/share`, key);
  }

  rememberGroup(fingerprint: string): void {
    storeValue(this.name, `g${fingerprint}`);
  }

  rememberLogKey(fingerprint: string): void {
    storeValue(this.name, `k${fingerprint}`);
  }

  hasOpenedOther(proposalId: string, tallyHash: string): boolean {
    const own = openedFact(proposalId, tallyHash);
    return (
      this.facts.some((fact) => fact.startsWith(own.slice(0, 9)) && fact !== own) ||
      // Earlier versions of the app stored this per vote.
      storedValues(`opened/${proposalId}`).some((hash) => hash !== tallyHash)
    );
  }

  rememberOpened(proposalId: string, tallyHash: string): void {
    storeValue(this.name, openedFact(proposalId, tallyHash));
  }

  /** Imports the facts of a sheet. The device's own group and log key are newer, so they are kept. */
  restore(facts: readonly string[]): void {
    for (const fact of facts.filter((one) => one.startsWith("o") || this.newest(one.charAt(0)) === undefined)) {
      storeValue(this.name, fact);
    }
  }

  private newest(letter: string): string | undefined {
    return this.facts.find((fact) => fact.startsWith(letter))?.slice(1);
  }
}

const openedFact = (proposalId: string, tallyHash: string) => `o${proposalId.slice(28)}${tallyHash.slice(0, 32)}`;
