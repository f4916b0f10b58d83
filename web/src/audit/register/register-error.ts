/** Why a list of people cannot be read. Each has a text `fault.<name>`. */
export type RegisterFault =
  "workbook" | "large" | "header" | "columns" | "cells" | "person" | "empty" | "weight" | "ambiguous" | "no-ids";

/** A list of people cannot be read. */
export class RegisterError extends Error {
  /**
   * @param line 0 if the fault concerns the whole file
   * @param value the faulty cell
   */
  constructor(
    readonly fault: RegisterFault,
    readonly line = 0,
    readonly value = "",
  ) {
    super(fault);
  }
}
