// Converts between the API's JSON and WebAuthn's bytes. The built-in `toJSON` and `parse…FromJSON` need Safari 18.4,
// and `toJSON` throws on the objects that some password managers return. Only known options are copied from the server.
// `rpId` and extensions are left out, so a passkey can only sign a sign-in to this page's host.
import type { Schemas } from "../types";

export type PasskeyRequest = Schemas["PublicKeyCredentialRequestOptionsJSON"];

/** Whether this browser has passkeys. They need https or localhost. */
export function hasPasskeys(): boolean {
  return typeof PublicKeyCredential !== "undefined";
}

/** Whether the browser can offer passkeys in a field of a form. */
export async function hasPasskeyAutofill(): Promise<boolean> {
  return (await globalThis.PublicKeyCredential?.isConditionalMediationAvailable?.()) ?? false;
}

/** Lets the browser create a passkey. */
export async function createCredential(options: Schemas["PublicKeyCredentialCreationOptionsJSON"]) {
  const publicKey = {
    rp: { name: options.rp.name },
    user: { ...options.user, id: decode(options.user.id) },
    challenge: decode(options.challenge),
    pubKeyCredParams: options.pubKeyCredParams,
    timeout: options.timeout,
    authenticatorSelection: options.authenticatorSelection,
    attestation: "none",
    excludeCredentials: options.excludeCredentials.map(decodeDescriptor),
  } as PublicKeyCredentialCreationOptions;
  // compat api.Navigator.credentials: callers ask hasPasskeys() first.
  const credential = (await navigator.credentials.create({ publicKey })) as PublicKeyCredential;
  const response = credential.response as AuthenticatorAttestationResponse;
  return {
    id: credential.id,
    response: {
      attestationObject: encode(response.attestationObject),
      clientDataJSON: encode(response.clientDataJSON),
      transports: response.getTransports?.() ?? [],
    },
  };
}

/** Lets the browser sign a challenge with a passkey. */
export async function getCredential(
  options: PasskeyRequest,
  browserOptions: Pick<CredentialRequestOptions, "mediation" | "signal"> = {},
): Promise<Schemas["AuthenticationResponseJSON"]> {
  const publicKey = {
    challenge: decode(options.challenge),
    timeout: options.timeout,
    userVerification: options.userVerification,
    allowCredentials: options.allowCredentials.map(decodeDescriptor),
  } as PublicKeyCredentialRequestOptions;
  // compat api.Navigator.credentials: callers ask hasPasskeys() first.
  const credential = (await navigator.credentials.get({ publicKey, ...browserOptions })) as PublicKeyCredential;
  const response = credential.response as AuthenticatorAssertionResponse;
  // Without a user handle, some browsers give null and others an empty buffer.
  const userHandle = response.userHandle && encode(response.userHandle);
  return {
    id: credential.id,
    response: {
      authenticatorData: encode(response.authenticatorData),
      clientDataJSON: encode(response.clientDataJSON),
      signature: encode(response.signature),
      ...(userHandle && { userHandle }),
    },
  };
}

function decodeDescriptor(descriptor: Schemas["PublicKeyCredentialDescriptorJSON"]) {
  return { ...descriptor, id: decode(descriptor.id) };
}

function decode(base64url: string): ArrayBuffer {
  const bytes = atob(base64url.replaceAll("-", "+").replaceAll("_", "/"));
  return Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)).buffer;
}

function encode(bytes: ArrayBuffer): string {
  const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes)));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
