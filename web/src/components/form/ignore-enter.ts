/** Stops Enter in an input from submitting the form. Use it for forms that cannot be undone. */
export function ignoreEnter(event: KeyboardEvent): void {
  if (event.key === "Enter" && event.target instanceof HTMLInputElement) {
    event.preventDefault();
  }
}
