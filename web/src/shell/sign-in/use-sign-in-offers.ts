import { useGet } from "../../api/queries";

export type SignInOffers = NonNullable<ReturnType<typeof useSignInOffers>>;

/** The OIDC provider and wallet chains to sign in with. Null until all have loaded, so no button appears late. */
export function useSignInOffers() {
  const { data: oidc, problem } = useGet("/api/v1/auth/oidc");
  const chains = useGet(oidc?.wallets ? "/api/v1/chains" : null);
  const isSettled = oidc?.wallets ? (chains.data ?? chains.problem) : (oidc ?? problem);
  return isSettled ? { oidc, chains } : null;
}
