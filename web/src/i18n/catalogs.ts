// This import makes the build write a file for each area and language. It runs only without the app's document: in
// tests, and in the offline verifier.
export function catalogOf(area: string, language: string) {
  return import(`./${area}.${language}.json`);
}
