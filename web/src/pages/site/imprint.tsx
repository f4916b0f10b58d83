import { LegalDocument } from "./legal-document";

/** The page with the imprint (legal notice) of the platform's operator. */
export default function ImprintPage() {
  return <LegalDocument page="imprint" />;
}
