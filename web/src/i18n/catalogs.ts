// Imports the translations of one area of the app. This import makes the build write a file for each area and language.
// It runs only where index.html does not list those files: in tests, and in the offline verifier.
export function catalogOf(area: string, language: string) {
  return import(`./${area}.${language}.json`);
}
