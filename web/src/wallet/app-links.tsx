// Links that open this page in the browsers of wallet apps, in the formats that their makers publish.

import { ButtonLink } from "../components/form/button";
import { safeOrigin } from "./safe/frame";

/** Without query and fragment, which can have secrets: the links lead through other companies' servers. */
const page = () => encodeURIComponent(location.origin + location.pathname);

/** The link that opens this page in Safe; undefined unless the operator allows the Safe App. */
export const safeLink = () => safeOrigin && `${safeOrigin}/share/safe-app?appUrl=${page()}`;

export function AppLinks() {
  const links = {
    MetaMask: `https://link.metamask.io/dapp/${location.host}${location.pathname}`,
    "Coinbase Wallet": `https://go.cb-w.com/dapp?cb_url=${page()}`,
    "Trust Wallet": `https://link.trustwallet.com/open_url?coin_id=60&url=${page()}`,
    Phantom: `https://phantom.app/ul/browse/${page()}?ref=${encodeURIComponent(location.origin)}`,
    Safe: safeLink(),
  };
  return (
    <>
      {Object.entries(links).map(
        ([name, link]) => link && <ButtonLink key={name} kind="small" label={name} href={link} />,
      )}
    </>
  );
}
