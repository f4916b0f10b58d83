import { useGet } from "../../api/queries";

export type SignInOffers = NonNullable<ReturnType<typeof useSignInOffers>>;

/** The provider and the chains to sign in with. Null until all answers are there, so that no button comes late. */
export function useSignInOffers() {
  const { data: provider, problem } = useGet("/api/v1/auth/oidc");
  const chains = useGet(provider?.wallets ? "/api/v1/chains" : null);
  const isSettled = provider?.wallets ? (chains.data ?? chains.problem) : (provider ?? problem);
  return isSettled ? { provider, chains } : null;
}
