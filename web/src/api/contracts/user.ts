// Generated from contracts/openapi/user-service.yaml by `npm run types`. Do not edit.

export interface paths {
    "/.well-known/jwks.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The keys that verify access tokens
         * @description A JSON Web Key Set (RFC 7517).
         */
        get: operations["getVerificationKeys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/change-password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change my password
         * @description All my other sessions end.
         */
        post: operations["changePassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/confirm-password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Enter my password again
         * @description For the next ten minutes, I can change my passkeys, authenticator app and recovery codes in this session. A new session can do so for its first ten minutes.
         */
        post: operations["confirmPassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/forgot-password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send me a link to choose a new password
         * @description The response is the same whether the address has an account or not. Only an account that has confirmed the address gets a mail. If yours has not, register again with the address.
         */
        post: operations["sendPasswordResetMail"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in
         * @description The response has the access token. The refresh token comes in an HttpOnly cookie. Another cookie marks the device as known. A sign-in from an unknown device is told to the holder by mail. If the account has a second factor, the answer is 401 with the code second-factor-required. It has a ticket, the methods that the account can use, and passkeyOptions if it has passkeys. Go on at /auth/login/second-factor.
         */
        post: operations["signIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/code": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in by the code in a mail
         * @description Answers as /auth/login does. Only the code of the newest mail counts.
         */
        post: operations["signInByCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/link": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in by the link in a mail
         * @description Answers as /auth/login does. Also takes the link of an invitation to a person without an account: it creates the account, makes its handle and accepts the invitation.
         */
        post: operations["signInByLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/mail": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Whether I can sign in by mail */
        get: operations["mailSignInOffer"];
        put?: never;
        /**
         * Send me a link and a code to sign in
         * @description The response is the same whether the address has an account or not. An account that has confirmed the address gets a link and a code, which work once, for 15 minutes. An address that is only invited gets its invitation again.
         */
        post: operations["sendSignInMail"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/passkey": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in with a passkey
         * @description Send what toJSON() of the PublicKeyCredential gives. The response is the same as after a sign-in by password. There is no second factor, because the device has verified its holder.
         */
        post: operations["signInWithPasskey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/passkey/options": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to sign in with a passkey
         * @description Pass the response to PublicKeyCredential.parseRequestOptionsFromJSON, and its result to navigator.credentials.get. The challenge works once, for ten minutes. The response is the same for everyone but for the challenge.
         */
        post: operations["beginPasskeySignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/login/second-factor": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Complete a sign-in with a second factor
         * @description Begin at /auth/login. Its ticket works once, for ten minutes. The response is the same as there without a second factor.
         */
        post: operations["signInWithSecondFactor"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/logout": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign out
         * @description Ends the session of the access token, if the token is still valid, and the session of the cookie. Can be repeated.
         */
        post: operations["signOut"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/logout-everywhere": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign out everywhere
         * @description Ends all my sessions, also this one, and the links in mails by which I can sign in or vote.
         */
        post: operations["signOutEverywhere"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/oidc": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Whether I can sign in with a provider, and its name */
        get: operations["getProviderOffer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/oidc/begin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to sign in with the provider
         * @description The response has the address where you sign in, and a cookie that ties it to your browser for ten minutes. The provider then sends you back to /sign-in/callback with a code and a state. Finish with them and the cookie.
         */
        post: operations["beginProviderSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/oidc/finish": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Finish to sign in with the provider
         * @description The response is that of /auth/login. The first sign-in creates an account, unless an account has confirmed the address that the provider names. In that case, sign in to it, and add the identity at /users/me/identities.
         */
        post: operations["finishProviderSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/passkey-options": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to register a passkey
         * @description Pass the response to PublicKeyCredential.parseCreationOptionsFromJSON, and its result to navigator.credentials.create. The challenge works once, for ten minutes.
         */
        post: operations["beginPasskeyRegistration"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/passkeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** My passkeys, newest first */
        get: operations["listPasskeys"];
        put?: never;
        /**
         * Register a passkey
         * @description The credential is what toJSON() of the new PublicKeyCredential gives. I can sign in with the passkey alone. From now on, signing in by password needs a second factor. The response has recovery codes if I have none left. If the request is sent again, it has none.
         */
        post: operations["addPasskey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/passkeys/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Rename a passkey */
        put: operations["renamePasskey"];
        post?: never;
        /** Remove a passkey */
        delete: operations["removePasskey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Whether I have a password */
        get: operations["passwordState"];
        put?: never;
        /**
         * Choose my first password
         * @description Needs a sign-in in the last ten minutes.
         */
        post: operations["chooseFirstPassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/refresh": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get the next access token
         * @description Exchanges the refresh token of the cookie for the next one. A token can be used once. A second use ends the session, unless the same client sends it right after the first.
         */
        post: operations["refreshAccessToken"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/register": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Register
         * @description Safe to repeat with the same Idempotency-Key. You get a mail with a link that confirms your address. If another account holds the address without having confirmed it, you get the address by confirming it; until then, sign in by your handle.
         */
        post: operations["registerAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/second-factors": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My second factors
         * @description With a passkey or an authenticator app, signing in by password needs a second factor.
         */
        get: operations["listSecondFactors"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/second-factors/authenticator-app": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to set up an authenticator app
         * @description The secret is shown only in this response. Send the first code of the app to /confirmation within 15 minutes. Until then nothing changes.
         */
        post: operations["beginAuthenticatorAppSetup"];
        /** Remove my authenticator app */
        delete: operations["removeAuthenticatorApp"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/second-factors/authenticator-app/confirmation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Confirm a new authenticator app
         * @description From now on, signing in by password needs a second factor. The app replaces the one that you had. The response has recovery codes if you have none left. Sending the same code again changes nothing, and shows no recovery codes; get new ones if you have not seen them.
         */
        post: operations["confirmAuthenticatorApp"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/second-factors/recovery-codes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get new recovery codes
         * @description Ten codes, each of which works once in place of a passkey or an authenticator app. They are shown only in this response. The old ones stop working.
         */
        post: operations["renewRecoveryCodes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** My open sessions, newest first */
        get: operations["listSessions"];
        put?: never;
        post?: never;
        /** End all my sessions but this one */
        delete: operations["endOtherSessions"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/sessions/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** End one of my sessions */
        delete: operations["endSession"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/auth/token": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get an access token for a program
         * @description Send it as Authorization: Bearer. When it has expired, come back for the next one.
         */
        post: operations["exchangeProgramToken"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ballot-links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get an access token for one ballot
         * @description Takes the personal link of a mail about a vote, as often as needed until the vote closes. This changes nothing.
         */
        post: operations["openBallotLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invitation-links/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * What an open link is for
         * @description Everyone who has the link may read this. It changes nothing.
         */
        get: operations["getInvitationLink"];
        put?: never;
        /**
         * Join a space by an open link
         * @description Also takes the token of a link from a mail, and joins with the account that I am signed in to. People who were removed from the space need an invitation of their own.
         */
        post: operations["joinByInvitationLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/links/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * What a link from a mail is for
         * @description This changes nothing.
         */
        get: operations["getLink"];
        put?: never;
        /**
         * Use a link from a mail
         * @description Does what the link is for. A link works once.
         */
        post: operations["useLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/accounts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The accounts of the platform, newest first
         * @description For operators. Without a filter, all accounts.
         */
        get: operations["listPlatformAccounts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/accounts/{userId}/suspension": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Suspend an account
         * @description For operators. The person is signed out everywhere within seconds, and their programs lose their access. The reason is told by mail, and to who signs in with the right password. Suspending the account again changes nothing; the first reason stays.
         */
        put: operations["suspendAccount"];
        post?: never;
        /**
         * Restore a suspended account
         * @description For operators. The person can sign in again, and is still a member of their spaces. They have to create new tokens for their programs. Restoring the account again changes nothing.
         */
        delete: operations["restoreAccount"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/audit-log": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * What operators did, and who got which role in a space, newest first
         * @description For operators. Entries are never changed, and deleted after 180 days.
         */
        get: operations["listAuditEntries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/operators": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Who operates the platform
         * @description For operators.
         */
        get: operations["listOperators"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/operators/{userId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Make a person an operator
         * @description For operators. Doing it again changes nothing.
         */
        put: operations["appointOperator"];
        post?: never;
        /**
         * Dismiss an operator
         * @description For operators, who can also dismiss themselves. It takes effect at once. Doing it again changes nothing.
         */
        delete: operations["dismissOperator"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/spaces": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The spaces of the platform, newest first
         * @description For operators. Private spaces too, but nothing of what happens in them.
         */
        get: operations["listPlatformSpaces"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/spaces/{spaceId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * A space, also a private one
         * @description For operators.
         */
        get: operations["getPlatformSpace"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/spaces/{spaceId}/closure": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Close a space
         * @description For operators. The space can be read as before and shows the reason, but gets no new members, invitations, proposals and comments. Votes that were published before go on. Closing it again changes nothing; the first reason stays.
         */
        put: operations["closeSpace"];
        post?: never;
        /**
         * Open a closed space again
         * @description For operators. Opening it again changes nothing.
         */
        delete: operations["reopenSpace"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/operator/spaces/{spaceId}/limits": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The limits of a space
         * @description For operators. The ETag names their version. Send it as If-Match to change them.
         */
        get: operations["getSpaceLimits"];
        /**
         * Set the limits of a space
         * @description For operators. They hold from now on.
         */
        put: operations["setSpaceLimits"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/space-templates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The templates for new spaces
         * @description Each choice of a template is explained in a sentence.
         */
        get: operations["listSpaceTemplates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The public spaces, newest first
         * @description With q, only those whose name contains it.
         */
        get: operations["listSpaces"];
        put?: never;
        /**
         * Create a space
         * @description I become its owner with weight 1. A template chooses who may join and how votes are decided. Safe to repeat with the same Idempotency-Key.
         */
        post: operations["createSpace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * A space
         * @description The ETag names its version. Send it as If-Match to change the space.
         */
        get: operations["getSpace"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change a space
         * @description For its owners and admins.
         */
        patch: operations["editSpace"];
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/bans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Who is banned from a space, oldest first
         * @description For owners and admins.
         */
        get: operations["listBans"];
        put?: never;
        /**
         * Ban a person from a space
         * @description For owners, and for admins if the person is no owner, admin or guardian. A member is removed. The person is told the reason, and cannot join, ask to join or be invited until the ban is lifted.
         */
        post: operations["banUser"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/bans/{userId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Lift a ban
         * @description For owners and admins. The person can be invited again, or ask to join. Lifting it again changes nothing.
         */
        delete: operations["liftBan"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Who changed which weight, role or rule of a space, newest first */
        get: operations["listChanges"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/delegates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The delegates who receive the most weight */
        get: operations["listDelegates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/delegations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** My current delegations in a space */
        get: operations["listDelegations"];
        /**
         * Delegate my weight
         * @description Replaces all my delegations for one scope: the space, a topic (a label of proposals) or one proposal. The narrowest scope counts. The change affects votes that start later. If I vote myself, my own weight counts for my ballot, even if a delegate has voted before.
         */
        put: operations["setDelegations"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/delegations/{delegateId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Take back my weight from a delegate
         * @description The change affects votes that start later. Repeating it changes nothing.
         */
        delete: operations["removeDelegation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/electorate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * How many people could vote if a vote began now
         * @description For members. It has numbers only: no names and no addresses.
         */
        get: operations["previewElectorate"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitation-lists": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Invite many people at once
         * @description For owners, and for admins if they may give each of the roles. Takes up to 5,000 people. If a row is not valid or something is ambiguous, no invitation is sent. A list that is sent again invites only those who are new in it. The body is CSV with any usual separator and encoding, XLSX, ODS, vCard, or addresses as mail programs list them. Headers and content tell what the columns hold. Titles, totals and hidden rows are left out. See docs/lists.md.
         */
        post: operations["inviteList"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitation-lists/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * See whom a list would invite
         * @description Takes the same body and parameters as inviting, and changes nothing.
         */
        post: operations["previewInvitationList"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The invitations of a space, newest first
         * @description For owners and admins. Also tells how many there are in each state.
         */
        get: operations["listInvitations"];
        put?: never;
        /**
         * Invite a person, or make an open link
         * @description For owners and admins. Admins can only offer the roles MODERATOR, AUTHOR and MEMBER. The person becomes a member by accepting, in the app or by the link in the mail about it. Accounts without a confirmed address get no mail. A person has one invitation: a later one replaces it. It ends when its sender can no longer give its role, and when the person joins in another way or is banned.
         */
        post: operations["createInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitations/{invitationId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke an invitation
         * @description For owners and admins. Revoking it again changes nothing.
         */
        delete: operations["revokeInvitation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitations/{invitationId}/correct": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Correct the address of an invitation */
        post: operations["correctInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitations/{invitationId}/resend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send an invitation again
         * @description For owners and admins. It can be accepted as long as after it was first sent, also if it has expired meanwhile. Links in earlier mails stop working.
         */
        post: operations["resendInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/invitations/resend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send all pending invitations again
         * @description For owners, and for admins as far as they may offer the roles. Those that were sent in the last ten minutes are left out, and so are open links. Sends up to 5,000, and no more than the space may send in a day. Repeat the request until the response says 0.
         */
        post: operations["resendAllInvitations"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/join": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Join a space
         * @description I become a member with weight 1, or with the role and weight of my invitation. Who had weight 0 before gets 0 again, and so does everyone in a space with joinWithoutWeight. Joining again changes nothing.
         */
        post: operations["joinSpace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/join-requests": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Who waits to join a space, oldest first
         * @description For owners and admins.
         */
        get: operations["listJoinRequests"];
        put?: never;
        /**
         * Ask to join a space
         * @description For spaces whose joining is REQUEST, and for people who were removed from an open one. Its owners and admins decide. Asking again changes nothing.
         */
        post: operations["createJoinRequest"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/join-requests/{userId}/admit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Admit a person who has asked to join
         * @description For owners and admins. Admins can only give the roles MODERATOR, AUTHOR and MEMBER.
         */
        post: operations["admitJoinRequest"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/join-requests/{userId}/refuse": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refuse a person who has asked to join
         * @description For owners and admins. The person can ask again. To prevent it, ban them.
         */
        post: operations["refuseJoinRequest"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/join-requests/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Withdraw my request to join
         * @description Withdrawing it again changes nothing.
         */
        delete: operations["withdrawJoinRequest"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/leave": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Leave a space
         * @description My weight is 0 from now on. Leaving again changes nothing.
         */
        post: operations["leaveSpace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/members": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The members of a space, by id
         * @description With q, only those whose name or handle contains it.
         */
        get: operations["listMembers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/members/{userId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Set the role and weight of a member
         * @description For owners and admins. Admins can only give and change the roles MODERATOR, AUTHOR and MEMBER, and not their own. A user who never was a member becomes one. One who has left, was removed or has declined an invitation gets an invitation instead. The weight counts from now on.
         */
        put: operations["setMember"];
        post?: never;
        /**
         * Remove a member
         * @description For owners, and for admins if the member is a MODERATOR, AUTHOR or MEMBER. The weight is 0 from now on. The person is told the reason, and comes back only by an invitation or a request that is admitted. Removing them again changes nothing.
         */
        delete: operations["removeMember"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/members/export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * All members of a space as a table, for spreadsheets
         * @description With roles, weights as amounts such as 12.5, and since when they are members, sorted by id. Owners and admins also get the addresses that members have confirmed. The CSV can be changed and sent to /spaces/{idOrSlug}/weights. The SHA-256 of the file follows it in the trailer Repr-Digest. In CSV, an apostrophe is put before text that a spreadsheet would calculate.
         */
        get: operations["exportMembers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/members/export/checksum": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The SHA-256 of the exported members
         * @description A line for `sha256sum --check`. It stays the same until a member changes. Owners and admins get another one than other callers, because their file has addresses.
         */
        get: operations["membersChecksum"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/overview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** A space with its settings and my membership */
        get: operations["getSpaceOverview"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/power/{userId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The weight of a member in a space, and its reasons */
        get: operations["getVotingPower"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The governance settings of a space
         * @description Older versions can still be read. The ETag names the version.
         */
        get: operations["getSpaceSettings"];
        /**
         * Change the governance settings of a space
         * @description For its owners and admins, unless only proposals may change the settings. Published proposals keep the settings that were valid at that time.
         */
        put: operations["setSpaceSettings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/weights": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Set many weights at once
         * @description For owners, and for admins if they may set each of the weights. Takes up to 50,000 members. If a row is not valid or something is ambiguous, nothing is imported. Every row must name a member, and an address counts only if the member has confirmed it. A list has weights as people read them, such as 12.5. JSON has whole numbers of the smallest unit. The body is CSV with any usual separator and encoding, XLSX, ODS, vCard, or addresses as mail programs list them. Headers and content tell what the columns hold. Titles, totals and hidden rows are left out. See docs/lists.md.
         */
        post: operations["importWeights"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{idOrSlug}/weights/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * See which weights a list would change
         * @description Takes the same list and parameters as setting them, and changes nothing.
         */
        post: operations["previewWeightImport"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find people by handle or by ids
         * @description Send either handle or up to 100 times id. People who are not found are left out of the list.
         */
        get: operations["findUsers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The public profile of a user */
        get: operations["getUser"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My profile
         * @description The ETag names its version. Send it as If-Match to change the profile.
         */
        get: operations["getMyProfile"];
        put?: never;
        post?: never;
        /**
         * Close my account
         * @description This cannot be undone. Handle, name and address are replaced, all sessions end, and the weight in every space becomes 0 from now on. Ballots that were cast before still count.
         */
        delete: operations["closeMyAccount"];
        options?: never;
        head?: never;
        /** Change my profile */
        patch: operations["editMyProfile"];
        trace?: never;
    };
    "/api/v1/users/me/data": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * All my data as one ZIP file
         * @description JSON files with my account, memberships, proposals, comments, votes and notifications, and a text that explains them. If something cannot be read completely, the connection breaks and the file cannot be opened. Programs with a token of their own cannot download it.
         */
        get: operations["downloadMyData"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/email": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Change my e-mail address
         * @description The new address gets a link, and is yours once you have used it. Then both addresses get a mail. For seven days, a link in the mail to the old one takes the change back.
         */
        put: operations["changeMyEmail"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/email/confirmation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send me another mail to confirm my address
         * @description A new account gets the first mail by itself. The link in the last mail is the one that works.
         */
        post: operations["resendEmailConfirmation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/identities": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My identities at the provider, newest first
         * @description All of them are on one page: an account has at most ten.
         */
        get: operations["listMyIdentities"];
        put?: never;
        /**
         * Add an identity at the provider to my account
         * @description From then on I can sign in with it. Begin at /auth/oidc/begin, sign in at the provider, and send the code and the state of the address that you come back to, with the cookie. Do not press the button on that page. Setting a forgotten password anew removes the identities that were added in this way.
         */
        post: operations["addIdentity"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/identities/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Remove an identity at the provider from my account */
        delete: operations["removeIdentity"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The invitations that I can accept, newest first
         * @description Those for my e-mail address are there once I have confirmed it.
         */
        get: operations["listMyInvitations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/invitations/{invitationId}/accept": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Accept an invitation
         * @description I become a member with the role and weight of the invitation. Accepting again changes nothing.
         */
        post: operations["acceptInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/invitations/{invitationId}/decline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Decline an invitation
         * @description After that, owners can invite me again but not simply add me. Declining again changes nothing.
         */
        post: operations["declineInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/spaces": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My spaces, newest first
         * @description With my role and weight in each. Without a limit, a page has 100 spaces, so that most people need one call.
         */
        get: operations["listMySpaces"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/tokens": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The tokens of my programs, newest first */
        get: operations["listProgramTokens"];
        put?: never;
        /**
         * Create a token for a program
         * @description The token is shown only in this response. The program exchanges it at /auth/token. If the response is lost, revoke the token and create another.
         */
        post: operations["createProgramToken"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/users/me/tokens/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke a token
         * @description The program loses its access within seconds.
         */
        delete: operations["revokeProgramToken"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Account: {
            /**
             * @description The key of my picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            createdAt: components["schemas"]["Instant"];
            /** @example Ada Lovelace */
            displayName: string;
            /** @example ada@example.org */
            email: string;
            emailVerifiedAt: components["schemas"]["Instant"] | null;
            /** @example ada */
            handle: string;
            id: components["schemas"]["UUID"];
            /** @example en-GB */
            locale: string | null;
            status: components["schemas"]["AccountStatus"];
            /** @example Europe/London */
            timeZone: string | null;
            updatedAt: components["schemas"]["Instant"];
        };
        /** @enum {string} */
        AccountStatus: "ACTIVE" | "SUSPENDED" | "DELETED";
        AddPasskeyRequest: {
            credential: components["schemas"]["RegistrationResponseJSON"];
            /** @example My phone */
            name: string;
        };
        AddressCorrectionRequest: {
            email: string;
        };
        /** @description For the usual role and weight, send {}. */
        AdmitRequest: {
            /**
             * @default MEMBER
             * @example MEMBER
             */
            role: components["schemas"]["Role"];
            /**
             * @description By default 1; 0 in a space with joinWithoutWeight, and for a person who had 0 before or was removed
             * @example 1
             */
            weight?: string;
        };
        /** @description Without a message, send {}. */
        AskRequest: {
            /**
             * @description A few words for those who decide
             * @example I live on the third floor.
             */
            message?: string;
        };
        AuditEntry: {
            /** @description Who did it: an operator, or for ROLE_CHANGED a person or proposal of the space. null for an internal request */
            actorId: components["schemas"]["UUID"] | null;
            /** @description What was changed, such as the role before and after */
            details: {
                [key: string]: string;
            };
            id: components["schemas"]["UUID"];
            kind: components["schemas"]["AuditKind"];
            /** @example Sells watches. */
            reason: string | null;
            recordedAt: components["schemas"]["Instant"];
            /** @description The space that it is about */
            spaceId: components["schemas"]["UUID"] | null;
            /** @description The account that it is about */
            userId: components["schemas"]["UUID"] | null;
        };
        /** @enum {string} */
        AuditKind: "OPERATOR_APPOINTED" | "OPERATOR_DISMISSED" | "ACCOUNT_SUSPENDED" | "ACCOUNT_RESTORED" | "SPACE_CLOSED" | "SPACE_REOPENED" | "LIMITS_CHANGED" | "ROLE_CHANGED";
        AuthenticationResponseJSON: {
            /** @description Base64url */
            id: string;
            response: components["schemas"]["AuthenticatorAssertionResponseJSON"];
        };
        AuthenticatorAssertionResponseJSON: {
            /** @description Base64url */
            authenticatorData: string;
            /** @description Base64url */
            clientDataJSON: string;
            /** @description Base64url */
            signature: string;
            /** @description Base64url */
            userHandle?: string;
        };
        AuthenticatorAttestationResponseJSON: {
            /** @description Base64url */
            attestationObject: string;
            /** @description Base64url */
            clientDataJSON: string;
            transports?: string[];
        };
        BallotAccess: {
            /** @description Reads this proposal and casts a ballot on it, and nothing else */
            accessToken: string;
            /**
             * Format: int64
             * @description Seconds
             * @example 600
             */
            expiresIn: number;
            /** @description The vote is over: the token reads only the proposal and its result */
            resultOnly: boolean;
            space: components["schemas"]["LinkSpace"];
            /** @example Bearer */
            tokenType: string;
            voter: components["schemas"]["LinkVoter"];
        };
        BallotLinkRequest: {
            /** @description For 90 days after the vote, gives a token for its result instead of 410 */
            orResult?: boolean;
            proposalId: components["schemas"]["UUID"];
            /**
             * @description What follows the # in the link
             * @example the-token-from-the-mail
             */
            token: string;
        };
        Ban: {
            /**
             * @description The key of their picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            bannedAt: components["schemas"]["Instant"];
            bannedBy: components["schemas"]["UUID"];
            /** @example Charles Babbage */
            displayName: string;
            /** @example charles */
            handle: string;
            /** @example Insulted others, three times. */
            reason: string;
            userId: components["schemas"]["UUID"];
        };
        BanRequest: {
            /**
             * @description Why. The person is told.
             * @example Insulted others, three times.
             */
            reason: string;
            userId: components["schemas"]["UUID"];
        };
        BegunSignIn: {
            /**
             * @description Open it in the same browser
             * @example https://login.example.org/authorize?response_type=code
             */
            url: string;
        };
        ChangeAddressRequest: {
            /** @example tea with the difference engine */
            currentPassword: string;
            /** @example babbage@example.org */
            email: string;
        };
        ChangedRules: {
            after: components["schemas"]["SpaceSettings"];
            before: components["schemas"]["SpaceSettings"];
        };
        ChangeEntry: {
            /** @example 5 */
            after: string;
            /**
             * @description A weight, a role, a version of the settings, a visibility or a way to join. Null if the person joined by this change
             * @example 1250
             */
            before: string | null;
            changedAt: components["schemas"]["Instant"];
            /** @description Who changed it, unless a proposal did */
            changedBy: components["schemas"]["UUID"] | null;
            id: components["schemas"]["UUID"];
            kind: components["schemas"]["ChangeKind"];
            /** @description The proposal that changed it */
            proposalId: components["schemas"]["UUID"] | null;
            /** @description For RULES: the settings of both versions */
            rules: components["schemas"]["ChangedRules"] | null;
            /** @description Whose weight or role it is */
            userId: components["schemas"]["UUID"] | null;
            /**
             * Format: int32
             * @description The decimals that weights had then
             */
            weightDecimals: number;
            weightUnit: string | null;
        };
        ChangeEntryPage: {
            items: components["schemas"]["ChangeEntry"][];
            nextCursor: string | null;
        };
        /** @enum {string} */
        ChangeKind: "WEIGHT" | "ROLE" | "RULES" | "VISIBILITY" | "JOINING" | "INVITATION";
        ChangePasswordRequest: {
            /** @example tea with the difference engine */
            currentPassword: string;
            /** @example notes upon the memoir by Menabrea */
            newPassword: string;
        };
        CodeSignInRequest: {
            /**
             * @description Eight digits; other characters are ignored
             * @example 1234 5678
             */
            code: string;
            /** @example ada@example.org */
            email: string;
        };
        /** @enum {string} */
        ColumnMeaning: "USER_ID" | "EMAIL" | "HANDLE" | "WEIGHT" | "ROLE" | "NAME" | "FIRST_NAME" | "LAST_NAME" | "LANGUAGE" | "MESSAGE" | "IGNORED";
        ConfirmPasswordRequest: {
            /** @example tea with the difference engine */
            currentPassword: string;
        };
        CreateSpaceRequest: {
            /** @example We decide what to weave next. */
            about?: string;
            /** @description true lets the template's quorum of members count those who are present or represented, if the template has delegation. By default false. */
            countRepresented?: boolean;
            /**
             * @description Who may join. By default the template decides, or everyone may.
             * @example REQUEST
             */
            joining?: components["schemas"]["Joining"];
            /** @description true gives new members weight 0 instead of 1, unless an admin or their invitation names a weight. By default false, with every template. */
            joinWithoutWeight?: boolean;
            /** @example Friends of Analytical Engines */
            name: string;
            /** @example analytical-engines */
            slug: string;
            /**
             * @description Chooses the first settings, as /api/v1/space-templates explains.
             * @example ASSOCIATION
             */
            template?: components["schemas"]["SpaceTemplate"];
            /**
             * @description The time zone of the votes. Only used with a template; by default it is that of my profile.
             * @example Europe/Zurich
             */
            timeZone?: string;
            /**
             * @default PUBLIC
             * @example PUBLIC
             */
            visibility: components["schemas"]["Visibility"];
            /**
             * Format: int32
             * @description How many decimals weights have. By default 0.
             * @example 2
             */
            weightDecimals?: number;
            /**
             * @description What weights are called.
             * @example shares
             */
            weightUnit?: string;
        };
        CreateTokenRequest: {
            /** @example tea with the difference engine */
            currentPassword: string;
            /**
             * Format: int32
             * @example 90
             */
            expiresInDays: number;
            /** @example Monthly report */
            name: string;
            /** @description READ: what you can read. VOTE: also vote. MANAGE: also everything else, but not your password, address and tokens, and nothing as an operator of the platform */
            scope: components["schemas"]["TokenScope"];
        };
        /** @enum {string} */
        DecimalMark: "POINT" | "COMMA";
        Delegate: {
            /**
             * Format: int64
             * @description How many members delegate to this one
             */
            delegators: number;
            /**
             * @description The weight that they delegate directly: without weight that is passed on, and before the limit of a proposal
             * @example 250
             */
            received: string;
            userId: components["schemas"]["UUID"];
        };
        DelegatedPower: {
            givenTo: components["schemas"]["DelegatedPowerEdge"][];
            /**
             * @description From others, as long as they do not vote themselves
             * @example 40
             */
            received: string;
            /** @description The largest delegations, at most 500 */
            receivedFrom: components["schemas"]["DelegatedPowerEdge"][];
            /** @description Why nothing is received */
            receivedZeroBecause?: components["schemas"]["NothingReceived"];
            /**
             * @description The part of the own weight that is not delegated
             * @example 10
             */
            retained: string;
        };
        DelegatedPowerEdge: {
            /** @example 40 */
            amount: string;
            /** Format: int32 */
            basisPoints: number;
            expiresAt?: components["schemas"]["Instant"];
            scope: components["schemas"]["DelegationScope"];
            since: components["schemas"]["Instant"];
            /** @description The delegate, or in receivedFrom the delegator */
            userId: components["schemas"]["UUID"];
            /** @description Why the amount is 0 */
            zeroBecause?: components["schemas"]["NoAmount"];
        };
        DelegateList: {
            items: components["schemas"]["Delegate"][];
        };
        DelegationPart: {
            /**
             * @description How much of my current weight this delegate gets if these delegations count. Weights are whole numbers. Units that are left over by rounding go to the largest remainders
             * @example 125
             */
            amount: string;
            /**
             * Format: int32
             * @description Hundredths of a percent
             * @example 5000
             */
            basisPoints: number;
            delegateId: components["schemas"]["UUID"];
        };
        Delegations: {
            delegatorId: components["schemas"]["UUID"];
            items: components["schemas"]["DelegationSet"][];
            spaceId: components["schemas"]["UUID"];
        };
        /** @description The narrowest wins: PROPOSAL, TOPIC, SPACE. */
        DelegationScope: {
            /** @example TOPIC */
            kind: components["schemas"]["DelegationScopeKind"];
            /** @description With PROPOSAL */
            proposalId?: components["schemas"]["UUID"];
            /**
             * @description A label of proposals; with TOPIC
             * @example treasury
             */
            topic?: string;
        };
        /** @enum {string} */
        DelegationScopeKind: "SPACE" | "TOPIC" | "PROPOSAL";
        DelegationSet: {
            delegates: components["schemas"]["DelegationPart"][];
            expiresAt?: components["schemas"]["Instant"];
            scope: components["schemas"]["DelegationScope"];
            since: components["schemas"]["Instant"];
        };
        DelegationShare: {
            /**
             * Format: int32
             * @description Hundredths of a percent
             * @example 5000
             */
            basisPoints: number;
            delegateId: components["schemas"]["UUID"];
        };
        ElectorateSize: {
            /**
             * Format: int64
             * @description People with an open invitation to their account or address
             * @example 5
             */
            invitees: number;
            /**
             * Format: int64
             * @description Those of them whom the rule inviteesEligible counts: they would get a weight above 0
             * @example 5
             */
            inviteesWithWeight: number;
            /**
             * Format: int64
             * @example 2
             */
            members: number;
            /**
             * Format: int64
             * @description Members whose own weight is above 0
             * @example 1
             */
            voters: number;
            /** @description Whether the weights above 0 are not all the same */
            weightsDiffer: boolean;
        };
        FinishSignInRequest: {
            /** @description From the address that you came back to */
            code: string;
            /** @description From the same address */
            state: string;
        };
        FirstPasswordRequest: {
            /** @example notes upon the memoir by Menabrea */
            newPassword: string;
        };
        ForgotPasswordRequest: {
            /** @example charles@example.org */
            email: string;
        };
        Identity: {
            createdAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            /** @example https://login.example.org/realms/members */
            issuer: string;
            /**
             * @description What the provider called the person when it was added
             * @example ada@example.org
             */
            label: string | null;
            lastUsedAt: components["schemas"]["Instant"] | null;
        };
        /**
         * Format: date-time
         * @example 2022-03-10T16:15:50Z
         */
        Instant: string;
        Invitation: {
            answeredAt?: components["schemas"]["Instant"];
            createdAt: components["schemas"]["Instant"];
            /** @example Ada Lovelace */
            displayName?: string;
            /**
             * @description The invited address, if kind is ADDRESS
             * @example ada@example.org
             */
            email?: string;
            /** @description Why it has ended, if it was neither answered nor taken back */
            endReason?: components["schemas"]["InvitationEndReason"];
            expiresAt: components["schemas"]["Instant"];
            /** @example ada */
            handle?: string;
            id: components["schemas"]["UUID"];
            invitedBy: components["schemas"]["UUID"];
            kind: components["schemas"]["InvitationKind"];
            /**
             * @description The language that the inviter chose, if kind is ADDRESS
             * @example de
             */
            locale?: string;
            /** @description Why its latest mail was not delivered. Missing if no problem is known, or if the invitation is closed */
            mailProblem?: components["schemas"]["MailProblem"];
            /** @example We would love to have you. */
            message: string;
            /**
             * @description The name that the inviter gave, if kind is ADDRESS
             * @example Ada Lovelace
             */
            name?: string;
            role: components["schemas"]["Role"];
            sentAt: components["schemas"]["Instant"];
            spaceId: components["schemas"]["UUID"];
            state: components["schemas"]["InvitationState"];
            /** @description If kind is LINK: everyone who has it can join on the page /invitation-links/{token} of this platform, or with POST /api/v1/invitation-links/{token} */
            token?: string;
            /** @description The invited account, if kind is ACCOUNT */
            userId?: components["schemas"]["UUID"];
            /**
             * Format: int32
             * @description How many people have joined, if kind is LINK
             */
            uses: number;
            /**
             * @description If it is missing, the space gives the weight
             * @example 250
             */
            weight?: string;
        };
        InvitationCounts: {
            /** Format: int32 */
            accepted: number;
            /** Format: int32 */
            declined: number;
            /** Format: int32 */
            expired: number;
            /** Format: int32 */
            pending: number;
            /** Format: int32 */
            revoked: number;
            /**
             * Format: int32
             * @description Those of the pending and expired ones that have a mailProblem
             */
            undelivered: number;
        };
        /** @enum {string} */
        InvitationEndReason: "SENDER_LOST_ROLE" | "REPLACED" | "JOINED_OTHERWISE" | "BANNED" | "MEMBERSHIP_ENDED" | "DECLINED_ANOTHER";
        /** @enum {string} */
        InvitationKind: "ACCOUNT" | "ADDRESS" | "LINK";
        InvitationList: {
            /**
             * Format: int32
             * @description Lines whose invitation was pending already
             * @example 1
             */
            alreadyInvited: number;
            /**
             * Format: int32
             * @description Lines that name members
             * @example 1
             */
            alreadyMembers: number;
            /** @description What was not certain, and how it was read. The preview tells more. */
            doubts: components["schemas"]["ListDoubt"][];
            /** @description Columns that were not read. Check them: one of them may be a misspelled weight. */
            ignoredColumns: string[];
            /**
             * Format: int32
             * @description New invitations that were sent
             * @example 298
             */
            invited: number;
            /** @description The rows for which no invitation was sent */
            leftOut: components["schemas"]["LeftOutReason"][];
        };
        InvitationListRequest: {
            /** @description Texts that replace cells of the file */
            corrections?: components["schemas"]["ListCell"][];
            /**
             * @description The file in Base64
             * @example YWRhQGV4YW1wbGUub3Jn
             */
            file: string;
            /**
             * @description The language of the mails, as a BCP 47 tag
             * @example de
             */
            locale?: string;
            /** @example We would love to have you. */
            message?: string;
            /**
             * @default MEMBER
             * @example MEMBER
             */
            role: components["schemas"]["Role"];
            /**
             * @description By default the space gives it
             * @example 1
             */
            weight?: string;
        };
        /** @enum {string} */
        InvitationState: "PENDING" | "ACCEPTED" | "DECLINED" | "EXPIRED" | "REVOKED";
        /** @description Exactly one of userId, handle, email and openLink says who is invited. */
        InviteRequest: {
            /** @example ada@example.org */
            email?: string;
            /** @example ada */
            handle?: string;
            /**
             * @description The language of the mail, as a BCP 47 tag; by default mine. People with an account get it in their own language
             * @example de
             */
            locale?: string;
            /** @example We would love to have you. */
            message?: string;
            /**
             * @description Only with email. The mail greets the person by it, and a new account gets it
             * @example Ada Lovelace
             */
            name?: string;
            /** @description true for a link that everyone can use who has it. It can only give the role MEMBER */
            openLink?: boolean;
            /**
             * @default MEMBER
             * @example MEMBER
             */
            role: components["schemas"]["Role"];
            userId?: components["schemas"]["UUID"];
            /**
             * Format: int32
             * @default 30
             * @example 30
             */
            validDays: number;
            /**
             * @description A whole number of up to 38 digits. By default the space gives it.
             * @example 1
             */
            weight?: string;
        };
        /** @enum {string} */
        Joining: "OPEN" | "REQUEST" | "INVITATION";
        JoinRequest: {
            askedAt: components["schemas"]["Instant"];
            /**
             * @description The key of their picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            /** @example Ada Lovelace */
            displayName: string;
            /** @example ada */
            handle: string;
            /** @example I live on the third floor. */
            message: string;
            userId: components["schemas"]["UUID"];
        };
        JsonWebKey: {
            /** @example RS256 */
            alg: string;
            /**
             * @description The exponent
             * @example AQAB
             */
            e: string;
            /** @description The name of the key in access tokens */
            kid: string;
            /** @example RSA */
            kty: string;
            /** @description The modulus */
            n: string;
            /** @example sig */
            use: string;
        };
        JsonWebKeySet: {
            keys: components["schemas"]["JsonWebKey"][];
        };
        LeftOutReason: {
            /** Format: int32 */
            number: number;
            /** @example total */
            rule: string;
        };
        LeftOutRow: {
            /** @description The cell with the mistake, to send back among corrections */
            cell?: components["schemas"]["ListCell"];
            /** @description Whether it has a mistake. Such a row stops the list, except with skipInvalid. */
            invalid: boolean;
            message: string;
            /**
             * Format: int32
             * @description Its line, its row in a sheet, or its place among contacts
             * @example 17
             */
            number: number;
            /** @description For a person whom a single invitation can still invite */
            row?: components["schemas"]["ListRow"];
            /**
             * @description The stable name of the reason
             * @example total
             */
            rule: string;
            /** @description The beginning of its cells */
            text: string;
        };
        Limits: {
            /** Format: int32 */
            invitationsPerDay: number;
            /** Format: int32 */
            members: number;
            /** Format: int32 */
            openProposals: number;
        };
        /** @description Where a limit is null or missing, that of the platform holds. What a space has beyond a new limit stays. */
        LimitsRequest: {
            /**
             * Format: int32
             * @description How many people it can invite in 24 hours
             * @example 100
             */
            invitationsPerDay?: number;
            /**
             * Format: int32
             * @description How many members it can have
             * @example 500
             */
            members?: number;
            /**
             * Format: int32
             * @description How many of its proposals can be undecided at the same time
             * @example 20
             */
            openProposals?: number;
        };
        Link: {
            /**
             * @description Where the link was sent to
             * @example ada@example.org
             */
            address: string;
            expiresAt: components["schemas"]["Instant"];
            /** @description What has to be sent with the request that uses the link */
            fields: string[];
            kind: components["schemas"]["LinkKind"];
            /** @description What has to be sent to POST /auth/login/link, which uses the link and signs in; null if this link signs no one in */
            signInFields: string[] | null;
            /** @description What it is about, such as an invitation */
            subjectId: components["schemas"]["UUID"] | null;
            /** @description Words for the text of the page, such as handle */
            words: {
                [key: string]: string;
            };
        };
        /** @description Send the fields that the link asks for; without any, send {}. */
        LinkAnswers: {
            /** @example Ada Lovelace */
            displayName?: string;
            /** @example ada */
            handle?: string;
            /**
             * @description With a new account: the language of mails to you, as a BCP 47 tag
             * @example en-GB
             */
            locale?: string;
            /** @description Creates a new account even if an unconfirmed one has the invited address */
            newAccount?: boolean;
            /**
             * @description A new password
             * @example notes upon the memoir by Menabrea
             */
            password?: string;
        };
        LinkIdentityRequest: {
            /** @description From the address that you came back to */
            code: string;
            /** @example seven gulls on a quiet pier */
            currentPassword: string;
            /** @description From the same address */
            state: string;
        };
        /** @enum {string} */
        LinkKind: "CONFIRM_ADDRESS" | "RESET_PASSWORD" | "CHANGE_ADDRESS" | "UNDO_ADDRESS_CHANGE" | "ACCEPT_INVITATION" | "SIGN_IN" | "BALLOT";
        /** @description GET /links/{token} names in signInFields what has to be sent beside the token. */
        LinkSignInRequest: {
            /**
             * @description For a new account; by default the name in the invitation
             * @example Ada Lovelace
             */
            displayName?: string;
            /**
             * @description For a new account; by default the language of the invitation
             * @example en-GB
             */
            locale?: string;
            /** @description Creates a new account even if an unconfirmed one has the invited address */
            newAccount?: boolean;
            /**
             * @description For a new account
             * @example notes upon the memoir by Menabrea
             */
            password?: string;
            /** @example the-token-from-the-mail */
            token: string;
        };
        LinkSpace: {
            /** @example Friends of Analytical Engines */
            name: string;
            visibility: components["schemas"]["Visibility"];
        };
        LinkVoter: {
            /** @example Ada Lovelace */
            displayName: string;
            id: components["schemas"]["UUID"];
            /** @example en-GB */
            locale: string | null;
        };
        ListAnswer: {
            /** @description What the cell then says, or what else tells the answers apart */
            shows: string;
            /** @description For the parameter */
            value: string;
        };
        ListCell: {
            /**
             * Format: int32
             * @description From 1
             */
            column?: number;
            /**
             * Format: int32
             * @description As the preview gives it. It is not the number of the line.
             */
            row?: number;
            text: string;
        };
        ListColumn: {
            /** @description Its header with the cells above and below that belong to it */
            caption: string;
            /** @description Its first cell */
            example: string;
            /** @description Empty if it has none */
            header: string;
            /** @description Whether the sheet hides it */
            hidden: boolean;
            meaning: components["schemas"]["ColumnMeaning"];
            /**
             * Format: int32
             * @description From 1
             */
            number: number;
        };
        ListDoubt: {
            /**
             * @description How the list was read
             * @example 0:WEIGHT
             */
            chosen: string;
            /** @example column */
            parameter: string;
            /**
             * @description The best guess
             * @example 3:WEIGHT
             */
            suggested: string;
        };
        /** @enum {string} */
        ListFormat: "CSV" | "ADDRESSES" | "XLSX" | "ODS" | "VCARD";
        ListPreview: {
            change?: components["schemas"]["ListWeightChange"];
            columns: components["schemas"]["ListColumn"][];
            format: components["schemas"]["ListFormat"];
            leftOut: components["schemas"]["LeftOutRow"][];
            /**
             * Format: int32
             * @description How many people would be invited, or get a new weight
             */
            people: number;
            /** @description Those without a chosen answer stop the list, and some leave the rows unread. */
            questions: components["schemas"]["ListQuestion"][];
            /** @description How many of them would get each role */
            roles: {
                [key: string]: number;
            };
            /** @description The first of them */
            rows: components["schemas"]["ListRow"][];
            /** @description The sheet that was read */
            sheet?: string;
            /** @description All sheets with content */
            sheets: string[];
            /** @description For weights: the first rows that change nothing */
            unchangedRows?: components["schemas"]["ListRow"][];
            /**
             * Format: int32
             * @description Those of the space, or more if the list needs them
             */
            weightDecimals: number;
            /** @description The sum of the weights in the rows that are used, if they have any */
            weightSum?: string;
        };
        ListQuestion: {
            answers: components["schemas"]["ListAnswer"][];
            /** @description The cell that raises it; may be empty */
            cell: string;
            /** @description The value by which the list was read. Without one, the list cannot be sent. */
            chosen?: string;
            /** @description The question in English */
            message: string;
            /**
             * @description The query parameter that answers it. weightDecimals is a field of the space.
             * @enum {string}
             */
            parameter: "sheet" | "encoding" | "column" | "decimalMark" | "confirmRoles" | "weightDecimals" | "group" | "repeated" | "rounded";
            /** @description The value of the answer that is the best guess */
            suggested?: string;
        };
        /** @enum {string} */
        ListRepeats: "ADD" | "FIRST" | "REFUSE";
        ListRow: {
            language?: string;
            message?: string;
            name?: string;
            /** Format: int32 */
            number: number;
            /** @description The address, handle or id in the list */
            person: string;
            role?: components["schemas"]["Role"];
            /** @description For weights: the member */
            userId?: components["schemas"]["UUID"];
            weight?: string;
            /** @description For weights: the present one */
            weightBefore?: string;
        };
        ListWeightChange: {
            totalAfter: string;
            /** @description The weight of all members now */
            totalBefore: string;
            /**
             * Format: int32
             * @description Rows with the weight that the member has
             */
            unchanged: number;
        };
        /** @description Send either email or handle. */
        LoginRequest: {
            /** @example ada@example.org */
            email?: string;
            /** @description Only for an account whose address others hold: it has no address to sign in by */
            handle?: string;
            /** @example seven gulls on a quiet pier */
            password: string;
        };
        /** @enum {string} */
        MailProblem: "DELAYED" | "REFUSED" | "GIVEN_UP" | "TURNED_OFF" | "NO_ADDRESS" | "UNSUBSCRIBED";
        MailSignInOffer: {
            offered: boolean;
        };
        Member: {
            /**
             * @description The key of their picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            /** @example Ada Lovelace */
            displayName: string;
            /** @example ada */
            handle: string;
            joinedAt: components["schemas"]["Instant"];
            role: components["schemas"]["Role"];
            userId: components["schemas"]["UUID"];
            /** @example 250 */
            weight: string;
        };
        NewAuthenticatorApp: {
            /**
             * @description To type into the app, if it cannot read the QR code
             * @example JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP
             */
            secret: string;
            /**
             * @description To show as a QR code, which the app reads
             * @example otpauth://totp/dao.example.org:ada?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=dao.example.org&algorithm=SHA1&digits=6&period=30
             */
            uri: string;
        };
        NewPasskey: {
            passkey: components["schemas"]["Passkey"];
            /** @description Shown once: keep them where you find them without your devices. Empty if you still have some */
            recoveryCodes: string[];
        };
        NewProgramToken: {
            details: components["schemas"]["ProgramToken"];
            /** @description The secret. It is shown only now */
            token: string;
        };
        /** @enum {string} */
        NoAmount: "NARROWER_DELEGATION" | "OTHER_SCOPE" | "NO_WEIGHT" | "ROUNDED_DOWN";
        /** @enum {string} */
        NothingReceived: "NO_DELEGATION" | "ALL_AMOUNT_TO_ZERO";
        OfferedSpace: {
            /** @example We decide what to weave next. */
            about: string;
            id: components["schemas"]["UUID"];
            /**
             * @description The key of a picture. Only members can see that of a private space
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            logo?: string;
            /** @example Friends of Analytical Engines */
            name: string;
            /** @example analytical-engines */
            slug: string;
        };
        Operator: {
            appointedAt: components["schemas"]["Instant"] | null;
            /** @description The operator who has appointed the person */
            appointedBy: components["schemas"]["UUID"] | null;
            /** @description Whether the configuration of the platform names the person. Then only a change of the configuration ends the role */
            byConfiguration: boolean;
            /** @example Ada Lovelace */
            displayName: string;
            /** @example ada */
            handle: string;
            userId: components["schemas"]["UUID"];
        };
        Operators: {
            items: components["schemas"]["Operator"][];
        };
        OwnInvitation: {
            expiresAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            /**
             * @description Missing if a proposal decided it
             * @example Ada Lovelace
             */
            invitedBy?: string;
            /** @example We would love to have you. */
            message: string;
            role: components["schemas"]["Role"];
            sentAt: components["schemas"]["Instant"];
            space: components["schemas"]["OfferedSpace"];
            /**
             * @description If it is missing, the space gives the weight
             * @example 250
             */
            weight?: string;
        };
        OwnMembership: {
            joinedAt: components["schemas"]["Instant"];
            role: components["schemas"]["Role"];
            /** @example 250 */
            weight: string;
        };
        OwnSpace: {
            joinedAt: components["schemas"]["Instant"];
            role: components["schemas"]["Role"];
            space: components["schemas"]["Space"];
            /** @example 250 */
            weight: string;
        };
        PageAuditEntry: {
            items: components["schemas"]["AuditEntry"][];
            nextCursor: string | null;
        };
        PageBanView: {
            items: components["schemas"]["Ban"][];
            nextCursor: string | null;
        };
        PageIdentityView: {
            items: components["schemas"]["Identity"][];
            nextCursor: string | null;
        };
        PageInvitationView: {
            /** @description Of all invitations of the space, whatever the page shows */
            counts: components["schemas"]["InvitationCounts"];
            items: components["schemas"]["Invitation"][];
            nextCursor: string | null;
        };
        PageJoinRequestView: {
            items: components["schemas"]["JoinRequest"][];
            nextCursor: string | null;
        };
        PageMemberView: {
            items: components["schemas"]["Member"][];
            nextCursor: string | null;
        };
        PageOwnInvitationView: {
            items: components["schemas"]["OwnInvitation"][];
            nextCursor: string | null;
        };
        PageOwnSpaceView: {
            items: components["schemas"]["OwnSpace"][];
            nextCursor: string | null;
        };
        PagePlatformAccount: {
            items: components["schemas"]["PlatformAccount"][];
            nextCursor: string | null;
        };
        PagePlatformSpace: {
            items: components["schemas"]["PlatformSpace"][];
            nextCursor: string | null;
        };
        PageProgramTokenView: {
            items: components["schemas"]["ProgramToken"][];
            nextCursor: string | null;
        };
        PageSessionView: {
            items: components["schemas"]["Session"][];
            nextCursor: string | null;
        };
        PageSpaceView: {
            items: components["schemas"]["Space"][];
            nextCursor: string | null;
        };
        Passkey: {
            createdAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            lastUsedAt: components["schemas"]["Instant"] | null;
            /** @example My phone */
            name: string;
            /** @description Whether it is also on other devices, or in a backup */
            synced: boolean;
        };
        PasskeyAlgorithm: {
            /**
             * Format: int64
             * @example -7
             */
            alg: number;
            /** @example public-key */
            type: string;
        };
        PasskeyParty: {
            /** @example dao.example.org */
            id: string;
            /** @example REChain DAO */
            name: string;
        };
        Passkeys: {
            items: components["schemas"]["Passkey"][];
        };
        PasskeySelection: {
            requireResidentKey: boolean;
            /** @example required */
            residentKey: string;
            /** @example required */
            userVerification: string;
        };
        PasskeyUser: {
            /** @example Ada Lovelace */
            displayName: string;
            /** @description Base64url */
            id: string;
            /** @example ada */
            name: string;
        };
        PasswordState: {
            exists: boolean;
        };
        People: {
            items: components["schemas"]["PublicAccount"][];
        };
        PlatformAccount: {
            /**
             * @description The key of their picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            createdAt: components["schemas"]["Instant"];
            /** @example Ada Lovelace */
            displayName: string;
            /** @description Whether the person has proved to read the mail of their address. If not, it may belong to another person */
            emailConfirmed: boolean;
            /** @example ada */
            handle: string;
            id: components["schemas"]["UUID"];
            /**
             * Format: int32
             * @description How many spaces the person is a member of
             */
            spaces: number;
            status: components["schemas"]["AccountStatus"];
            /** @description Why the account is suspended */
            suspension: components["schemas"]["Suspension"] | null;
        };
        PlatformSpace: {
            closed: boolean;
            closedAt: components["schemas"]["Instant"] | null;
            /** @example Sells watches. */
            closedReason: string | null;
            createdAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            /**
             * Format: int32
             * @description How many members it has
             */
            members: number;
            /** @example Friends of Analytical Engines */
            name: string;
            /** @example analytical-engines */
            slug: string;
            visibility: components["schemas"]["Visibility"];
        };
        Power: {
            at: components["schemas"]["Instant"];
            /** @description The weight that is delegated to others and comes from them. Only with explain=true */
            delegated?: components["schemas"]["DelegatedPower"];
            /** @description Where the weight comes from. Only with explain=true */
            sources?: components["schemas"]["PowerSource"][];
            spaceId: components["schemas"]["UUID"];
            userId: components["schemas"]["UUID"];
            /** @example 250 */
            weight: string;
            /**
             * Format: int32
             * @description The decimals that weights had at that time. Missing if they had none
             * @example 2
             */
            weightDecimals?: number;
            /** @description Why the own weight is 0. Only with explain=true */
            zeroBecause?: components["schemas"]["ZeroReason"];
        };
        PowerSource: {
            /** @description Who set it */
            setBy: components["schemas"]["UUID"];
            /** @description Since when the member has this weight */
            since: components["schemas"]["Instant"];
            /** @example SET */
            source: components["schemas"]["WeightSource"];
            /** @example 250 */
            weight: string;
        };
        /** @description An error (RFC 9457); some have more fields */
        Problem: {
            /**
             * @description The stable code of the error, for programs
             * @enum {string}
             */
            code: "account-suspended" | "already-invited" | "already-member" | "bad-gateway" | "delegate-not-a-member" | "email-taken" | "execution-reused" | "forbidden" | "full-sign-in-required" | "gateway-timeout" | "handle-taken" | "headers-too-large" | "idempotency-key-reused" | "identity-not-proved" | "identity-taken" | "internal-error" | "invalid-code" | "invalid-credentials" | "invalid-passkey" | "invalid-program-token" | "invalid-refresh-token" | "invalid-second-factor" | "invitation-closed" | "joining-by-invitation" | "joining-by-request" | "last-operator" | "last-owner" | "last-sign-in-method" | "link-closed" | "malformed-request" | "method-not-allowed" | "no-second-factor" | "not-acceptable" | "not-found" | "operator-by-configuration" | "passkey-taken" | "passkeys-unavailable" | "password-exists" | "payload-too-large" | "precondition-failed" | "precondition-required" | "recent-sign-in-required" | "request-timeout" | "second-factor-required" | "settings-by-proposal-only" | "settings-unusable" | "sign-in-closed" | "sign-in-expired" | "slug-taken" | "space-closed" | "space-limit-reached" | "state-conflict" | "too-many-delegations" | "too-many-passkeys" | "too-many-program-tokens" | "too-many-requests" | "unauthenticated" | "unavailable" | "unsupported-media-type" | "uri-too-long" | "user-banned" | "user-is-operator" | "weight-decimals-in-use" | "weights-do-not-fit" | "wrong-password";
            /** @description What is wrong with this request, for people */
            detail: string;
            /** @description The rules that the request breaks */
            errors?: {
                /** @description Where: a field, a parameter, a header, a line */
                field: string;
                /** @description What is wrong, for people */
                message: string;
                /** @description The stable name of the rule */
                rule: string;
            }[];
            /** @description The HTTP status */
            status: number;
            /** @description The same for every occurrence */
            title: string;
            /** @description Finds the request in the logs */
            traceId?: string;
            /** @description urn:rechain-dao:problem: and the code */
            type: string;
        } & {
            [key: string]: unknown;
        };
        /** @description Fields that are left out or null stay as they are. Only avatar is removed by null. */
        ProfileChange: {
            /**
             * @description The key of a picture that was uploaded without a space. Null removes the picture
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar?: string | null;
            /** @example Ada Lovelace */
            displayName?: string;
            /**
             * @description BCP 47 language tag
             * @example en-GB
             */
            locale?: string;
            /**
             * @description IANA time zone
             * @example Europe/London
             */
            timeZone?: string;
        };
        ProgramAccess: {
            /** @description A JSON Web Token (RFC 9068) */
            accessToken: string;
            /**
             * Format: int64
             * @description Seconds
             * @example 600
             */
            expiresIn: number;
            scope: components["schemas"]["TokenScope"];
            /** @example Bearer */
            tokenType: string;
        };
        ProgramToken: {
            createdAt: components["schemas"]["Instant"];
            expiresAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            lastUsedAt: components["schemas"]["Instant"] | null;
            /** @example Monthly report */
            name: string;
            scope: components["schemas"]["TokenScope"];
        };
        ProgramTokenRequest: {
            /** @example dao_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA */
            token: string;
        };
        ProposingSettings: {
            /** @description The lowest role that may publish proposals with actions. By default OWNER. */
            actionsRole?: ((string | components["schemas"]["Role"] | null) | null) | components["schemas"]["Role"] | null;
            /**
             * Format: int32
             * @description How many undecided proposals an author may have.
             */
            openPerAuthor?: number | null;
            /**
             * Format: int32
             * @description How many proposals an author may publish in 24 hours.
             */
            perAuthorPerDay?: number | null;
            /** @description The lowest role that may publish proposals. */
            role: components["schemas"]["Role"];
            /**
             * @description The lowest own weight that an author needs immediately before publishing.
             * @example 100
             */
            threshold: string;
        };
        ProviderOffer: {
            /**
             * @description For the label of the button
             * @example Example Cooperative
             */
            name: string | null;
            offered: boolean;
        };
        PublicAccount: {
            /**
             * @description The key of their picture, which is at /images/{key}
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            avatar: string | null;
            createdAt: components["schemas"]["Instant"];
            /** @example Ada Lovelace */
            displayName: string;
            /** @example ada */
            handle: string;
            id: components["schemas"]["UUID"];
            status: components["schemas"]["AccountStatus"];
        };
        PublicKeyCredentialCreationOptionsJSON: {
            /** @example none */
            attestation: string;
            authenticatorSelection: components["schemas"]["PasskeySelection"];
            /** @description Base64url */
            challenge: string;
            /** @description My passkeys: a device that has one of them refuses another */
            excludeCredentials: components["schemas"]["PublicKeyCredentialDescriptorJSON"][];
            pubKeyCredParams: components["schemas"]["PasskeyAlgorithm"][];
            rp: components["schemas"]["PasskeyParty"];
            /**
             * Format: int64
             * @description Milliseconds
             * @example 300000
             */
            timeout: number;
            user: components["schemas"]["PasskeyUser"];
        };
        PublicKeyCredentialDescriptorJSON: {
            /** @description Base64url */
            id: string;
            transports: string[];
            /** @example public-key */
            type: string;
        };
        PublicKeyCredentialRequestOptionsJSON: {
            /** @description Empty if every passkey for this platform will do */
            allowCredentials: components["schemas"]["PublicKeyCredentialDescriptorJSON"][];
            /** @description Base64url */
            challenge: string;
            /** @example dao.example.org */
            rpId: string;
            /**
             * Format: int64
             * @description Milliseconds
             * @example 300000
             */
            timeout: number;
            /** @example required */
            userVerification: string;
        };
        /** @description Replaces all my delegations for this scope. Without delegates they end. Weight that I do not delegate counts only if I vote myself. */
        PutDelegationsRequest: {
            delegates: components["schemas"]["DelegationShare"][];
            /**
             * @description When the delegations end. Without it they do not expire
             * @example 2027-01-01T00:00:00Z
             */
            expiresAt?: string;
            scope: components["schemas"]["DelegationScope"];
        };
        /** @description Fields that are left out stay as they are. A new member has the role MEMBER and weight 1 by default, or 0 in a space with joinWithoutWeight. */
        PutMemberRequest: {
            /** @example MODERATOR */
            role?: components["schemas"]["Role"];
            /**
             * @description A whole number of up to 38 digits
             * @example 250
             */
            weight?: string;
        };
        ReasonRequest: {
            /**
             * @description Why. Those whom it concerns can read it.
             * @example Sells watches.
             */
            reason: string;
        };
        RecoveryCodes: {
            /** @description Keep them where you find them without your devices. Empty if you still have some */
            recoveryCodes: string[];
        };
        RegisterRequest: {
            /** @example Charles Babbage */
            displayName: string;
            /** @example charles@example.org */
            email: string;
            /** @example charles */
            handle: string;
            /**
             * @description The language of mails to you, as a BCP 47 tag. By default English
             * @example en-GB
             */
            locale?: string;
            /**
             * @description Any characters. Only well-known passwords and your own names are refused.
             * @example tea with the difference engine
             */
            password: string;
        };
        RegistrationResponseJSON: {
            response: components["schemas"]["AuthenticatorAttestationResponseJSON"];
        };
        RemovalRequest: {
            /**
             * @description Why. The person is told.
             * @example Moved to another house.
             */
            reason: string;
        };
        RenamePasskeyRequest: {
            /** @example My old phone */
            name: string;
        };
        ResentInvitations: {
            /**
             * Format: int32
             * @example 120
             */
            sent: number;
        };
        /** @enum {string} */
        Role: "OWNER" | "ADMIN" | "MODERATOR" | "AUTHOR" | "MEMBER" | "GUARDIAN";
        /** @description Send one of code, recoveryCode and credential. */
        SecondFactorRequest: {
            /**
             * @description Of the authenticator app
             * @example 492039
             */
            code?: string;
            /** @description What toJSON() of the PublicKeyCredential gives, which was asked for with passkeyOptions */
            credential?: components["schemas"]["AuthenticationResponseJSON"];
            /** @example 0k7m2-q9x4t */
            recoveryCode?: string;
            /** @description From the answer to the password */
            ticket: string;
        };
        SecondFactors: {
            /** @description Whether an authenticator app is set up */
            authenticatorApp: boolean;
            /**
             * Format: int32
             * @example 2
             */
            passkeys: number;
            /**
             * Format: int32
             * @example 10
             */
            recoveryCodesLeft: number;
        };
        Session: {
            /** @example 203.0.113.7 */
            address: string;
            createdAt: components["schemas"]["Instant"];
            /** @description Whether this request belongs to it */
            current: boolean;
            /** @description Unless it is used before */
            expiresAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            lastUsedAt: components["schemas"]["Instant"];
            /** @example Mozilla/5.0 (X11; Linux x86_64) */
            userAgent: string;
        };
        SignedIn: {
            /** @description A JSON Web Token (RFC 9068) */
            accessToken: string;
            /**
             * Format: int64
             * @description Seconds
             * @example 600
             */
            expiresIn: number;
            /** @example Bearer */
            tokenType: string;
            user: components["schemas"]["Account"];
        };
        SignInMailRequest: {
            /** @example ada@example.org */
            email: string;
        };
        SignOffSettings: {
            /** Format: int32 */
            count: number;
            /** @description The lowest role that may sign. */
            role: components["schemas"]["Role"];
        };
        Space: {
            /** @example We decide what to weave next. */
            about: string;
            /** @description Whether the personal link in a mail about a vote lets its holder vote without signing in */
            ballotLinks: boolean;
            /** @description Whether operators of the platform have closed the space. It can be read as before, but has no new members, invitations, proposals and comments */
            closed: boolean;
            /**
             * @description Why it is closed
             * @example Sells watches.
             */
            closedReason: string | null;
            /** @description The key of a wide picture for the top of the page, like the logo */
            cover: string | null;
            createdAt: components["schemas"]["Instant"];
            id: components["schemas"]["UUID"];
            joining: components["schemas"]["Joining"];
            /** @description Whether new members get weight 0 instead of 1, unless an admin or their invitation names a weight */
            joinWithoutWeight: boolean;
            /**
             * @description The key of a picture. It is at /images/{key}; that of a private space has a signed address
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            logo: string | null;
            /** @example Friends of Analytical Engines */
            name: string;
            /** @example analytical-engines */
            slug: string;
            status: components["schemas"]["SpaceStatus"];
            updatedAt: components["schemas"]["Instant"];
            visibility: components["schemas"]["Visibility"];
            /**
             * Format: int32
             * @description How many decimals people see. Weights in the API are whole numbers of the smallest unit: with 2 decimals, 1250 is 12.5
             * @example 2
             */
            weightDecimals: number;
            /**
             * @description What weights are called
             * @example shares
             */
            weightUnit: string | null;
        };
        /** @description Fields that are left out or null stay as they are. Only logo and cover are removed by null. */
        SpaceChange: {
            /** @example We decide what to weave next. */
            about?: string;
            /**
             * @description False requires a full sign-in to vote
             * @example false
             */
            ballotLinks?: boolean;
            /**
             * @description A wide picture for the top of the page, like the logo
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            cover?: string | null;
            /** @example REQUEST */
            joining?: components["schemas"]["Joining"];
            /** @description Applies to those who join from now on */
            joinWithoutWeight?: boolean;
            /**
             * @description The key of a picture that was uploaded to the space. Null removes the logo
             * @example mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
             */
            logo?: string | null;
            /** @example Friends of Analytical Engines */
            name?: string;
            /** @example UNLISTED */
            visibility?: components["schemas"]["Visibility"];
            /**
             * Format: int32
             * @description Converts all weights of the space, so that their amounts stay: from 0 to 2 decimals, the weight 12 becomes 1200
             * @example 2
             */
            weightDecimals?: number;
            /**
             * @description What weights are called. An empty text removes it
             * @example shares
             */
            weightUnit?: string;
        };
        SpaceLimits: {
            /** @description The limits of the platform */
            defaults: components["schemas"]["Limits"];
            /**
             * Format: int32
             * @description null if that of the platform holds
             */
            invitationsPerDay: number | null;
            /**
             * Format: int32
             * @description null if that of the platform holds
             */
            members: number | null;
            /**
             * Format: int32
             * @description null if that of the platform holds
             */
            openProposals: number | null;
            spaceId: components["schemas"]["UUID"];
        };
        SpaceOverview: {
            /** @description Null if the caller is not a member */
            membership: components["schemas"]["OwnMembership"] | null;
            settings: components["schemas"]["SpaceSettingsVersion"];
            space: components["schemas"]["Space"];
        };
        SpaceSettings: {
            /** @description Voting rules that differ from the defaults of the voting system. */
            defaultRules?: {
                [key: string]: unknown;
            } | null;
            /** @description Whether only proposals can change these settings. */
            onlyByProposal: boolean;
            proposing: components["schemas"]["ProposingSettings"];
            signOffs: components["schemas"]["SignOffSettings"];
            timelock: components["schemas"]["TimelockSettings"];
            voting?: components["schemas"]["VotingSettings"];
        };
        SpaceSettingsVersion: {
            /** @description The proposal that changed them. */
            proposalId: components["schemas"]["UUID"] | null;
            setAt: components["schemas"]["Instant"] | null;
            /** @description Who set them. */
            setBy: components["schemas"]["UUID"] | null;
            settings: components["schemas"]["SpaceSettings"];
            /** @description The SHA-256 hash of the canonical settings. */
            sha256: string;
            spaceId: components["schemas"]["UUID"];
            /**
             * Format: int64
             * @description Counts from 0, the version with the default settings.
             */
            version: number;
        };
        /** @enum {string} */
        SpaceStatus: "ACTIVE";
        /** @enum {string} */
        SpaceTemplate: "ASSOCIATION" | "COOPERATIVE" | "COMPANY_BOARD" | "TOKEN_COMMUNITY" | "NEIGHBOURHOOD_BUDGET";
        SpaceTemplateChoice: {
            about: components["schemas"]["Topic"];
            /** @example People ask to join, and an owner or admin admits them. */
            sentence: string;
        };
        SpaceTemplates: {
            items: components["schemas"]["SpaceTemplateView"][];
        };
        SpaceTemplateView: {
            /** @description Each choice in a sentence. */
            choices: components["schemas"]["SpaceTemplateChoice"][];
            /** @description The defaultRules of the space's settings. */
            defaultRules: {
                [key: string]: unknown;
            };
            /**
             * Format: int64
             * @example 604800
             */
            durationSeconds: number;
            /** @description Send it as template when you create a space. */
            id: components["schemas"]["SpaceTemplate"];
            joining: components["schemas"]["Joining"];
            /** @example Association */
            name: string;
            /** @example A club or society whose members have one vote each. */
            summary: string;
        };
        Suspension: {
            /** @example Sells watches. */
            reason: string;
            suspendedAt: components["schemas"]["Instant"];
            /** @description The operator; null for an internal request */
            suspendedBy: components["schemas"]["UUID"] | null;
        };
        TimelockSettings: {
            /** Format: int64 */
            challengeSeconds: number;
            /** Format: int64 */
            graceSeconds: number;
            /** Format: int64 */
            minDelaySeconds: number;
            vetoRoles: components["schemas"]["Role"][];
        };
        /** @enum {string} */
        TokenScope: "READ" | "VOTE" | "MANAGE";
        /** @enum {string} */
        Topic: "JOINING" | "QUORUM" | "MAJORITY" | "DURATION" | "DELEGATION" | "TIME_ZONE";
        TotpCodeRequest: {
            /**
             * @description Six digits, as the app shows
             * @example 492039
             */
            code: string;
        };
        UsedLink: {
            kind: components["schemas"]["LinkKind"];
            /** @description What it was about, such as an invitation */
            subjectId: components["schemas"]["UUID"] | null;
        };
        /** Format: uuid */
        UUID: string;
        /** @enum {string} */
        Visibility: "PUBLIC" | "UNLISTED" | "PRIVATE";
        VotingSettings: {
            /**
             * Format: int64
             * @description How long a vote lasts, if its author chooses nothing else.
             * @example 604800
             */
            durationSeconds?: number | null;
            /**
             * @description The time zone in which the ends of votes are chosen and shown.
             * @example Europe/Zurich
             */
            timeZone?: string | null;
        };
        WeightImport: {
            /**
             * Format: int32
             * @example 49998
             */
            changed: number;
            /** @description What was not certain, and how it was read. The preview tells more. */
            doubts: components["schemas"]["ListDoubt"][];
            /** @description Since when the weights count */
            effectiveAt: components["schemas"]["Instant"];
            /** @description The rows of a list that were not used */
            leftOut: components["schemas"]["LeftOutReason"][];
            spaceId: components["schemas"]["UUID"];
            /**
             * Format: int32
             * @description Lines with the weight that the member already had
             * @example 2
             */
            unchanged: number;
        };
        /** @description Exactly one of userId, handle and email */
        WeightItem: {
            email?: string;
            /** @example ada */
            handle?: string;
            userId?: string;
            /** @example 250 */
            weight: string;
        };
        WeightListRequest: {
            /** @description Texts that replace cells of the file */
            corrections?: components["schemas"]["ListCell"][];
            /**
             * @description The file in Base64
             * @example YWRhLDI1MA==
             */
            file: string;
        };
        /** @enum {string} */
        WeightSource: "FOUNDED" | "JOINED" | "SET" | "IMPORTED" | "DECIDED" | "LEFT";
        /** @enum {string} */
        ZeroReason: "NOT_A_MEMBER" | "LEFT" | "SET_TO_ZERO";
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    getVerificationKeys: {
        parameters: {
            query?: never;
            header?: {
                "If-None-Match"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The key set */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["JsonWebKeySet"];
                };
            };
        };
    };
    changePassword: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangePasswordRequest"];
            };
        };
        responses: {
            /** @description Changed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    confirmPassword: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ConfirmPasswordRequest"];
            };
        };
        responses: {
            /** @description The password is right */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    sendPasswordResetMail: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ForgotPasswordRequest"];
            };
        };
        responses: {
            /** @description Accepted */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    signIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LoginRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    signInByCode: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CodeSignInRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    signInByLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LinkSignInRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    mailSignInOffer: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The offer */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MailSignInOffer"];
                };
            };
        };
    };
    sendSignInMail: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SignInMailRequest"];
            };
        };
        responses: {
            /** @description Accepted */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    signInWithPasskey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AuthenticationResponseJSON"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    beginPasskeySignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PublicKeyCredentialRequestOptionsJSON"];
                };
            };
        };
    };
    signInWithSecondFactor: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SecondFactorRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    signOut: {
        parameters: {
            query?: never;
            header?: {
                /** @description Any value. Clients that send neither an access token nor Sec-Fetch-Site nor Origin need it. */
                "X-Requested-With"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Signed out */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    signOutEverywhere: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Signed out */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    getProviderOffer: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProviderOffer"];
                };
            };
        };
    };
    beginProviderSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BegunSignIn"];
                };
            };
        };
    };
    finishProviderSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FinishSignInRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    beginPasskeyRegistration: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PublicKeyCredentialCreationOptionsJSON"];
                };
            };
        };
    };
    listPasskeys: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Passkeys"];
                };
            };
        };
    };
    addPasskey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddPasskeyRequest"];
            };
        };
        responses: {
            /** @description The passkey */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NewPasskey"];
                };
            };
        };
    };
    renamePasskey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RenamePasskeyRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Passkey"];
                };
            };
        };
    };
    removePasskey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    passwordState: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PasswordState"];
                };
            };
        };
    };
    chooseFirstPassword: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FirstPasswordRequest"];
            };
        };
        responses: {
            /** @description Saved */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    refreshAccessToken: {
        parameters: {
            query?: never;
            header?: {
                /** @description Any value. Clients that send neither Sec-Fetch-Site nor Origin need it. */
                "X-Requested-With"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedIn"];
                };
            };
        };
    };
    registerAccount: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RegisterRequest"];
            };
        };
        responses: {
            /** @description The account */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
        };
    };
    listSecondFactors: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SecondFactors"];
                };
            };
        };
    };
    beginAuthenticatorAppSetup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NewAuthenticatorApp"];
                };
            };
        };
    };
    removeAuthenticatorApp: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    confirmAuthenticatorApp: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TotpCodeRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
        };
    };
    renewRecoveryCodes: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
        };
    };
    listSessions: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageSessionView"];
                };
            };
        };
    };
    endOtherSessions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Ended */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    endSession: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Ended */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    exchangeProgramToken: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProgramTokenRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProgramAccess"];
                };
            };
        };
    };
    openBallotLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BallotLinkRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BallotAccess"];
                };
            };
        };
    };
    getInvitationLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OwnInvitation"];
                };
            };
        };
    };
    joinByInvitationLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description I was a member already */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Joined */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    getLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Link"];
                };
            };
        };
    };
    useLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                token: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LinkAnswers"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UsedLink"];
                };
            };
        };
    };
    listPlatformAccounts: {
        parameters: {
            query?: {
                cursor?: string;
                /**
                 * @description The whole address
                 * @example ada@example.org
                 */
                email?: string;
                /**
                 * @description The whole handle, in any case
                 * @example ada
                 */
                handle?: string;
                id?: components["schemas"]["UUID"];
                limit?: number;
                status?: components["schemas"]["AccountStatus"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PagePlatformAccount"];
                };
            };
        };
    };
    suspendAccount: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReasonRequest"];
            };
        };
        responses: {
            /** @description Suspended */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlatformAccount"];
                };
            };
        };
    };
    restoreAccount: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Restored */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlatformAccount"];
                };
            };
        };
    };
    listAuditEntries: {
        parameters: {
            query?: {
                /** @description Only what this person did */
                actorId?: components["schemas"]["UUID"];
                cursor?: string;
                /**
                 * @description The earliest time, inclusive
                 * @example 2026-12-24T18:00:00Z
                 */
                from?: string;
                kind?: components["schemas"]["AuditKind"];
                limit?: number;
                /** @description Only what is about this space */
                spaceId?: components["schemas"]["UUID"];
                /**
                 * @description The latest time, exclusive
                 * @example 2026-12-25T18:00:00Z
                 */
                until?: string;
                /** @description Only what is about this account */
                userId?: components["schemas"]["UUID"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageAuditEntry"];
                };
            };
        };
    };
    listOperators: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Operators"];
                };
            };
        };
    };
    appointOperator: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The person was an operator already */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Operator"];
                };
            };
            /** @description Appointed */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Operator"];
                };
            };
        };
    };
    dismissOperator: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Dismissed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listPlatformSpaces: {
        parameters: {
            query?: {
                /** @description Only closed spaces, or only open ones */
                closed?: boolean;
                cursor?: string;
                limit?: number;
                /** @description A part of the name or slug. Case and accents do not matter. */
                q?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PagePlatformSpace"];
                };
            };
        };
    };
    getPlatformSpace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlatformSpace"];
                };
            };
        };
    };
    closeSpace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReasonRequest"];
            };
        };
        responses: {
            /** @description Closed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlatformSpace"];
                };
            };
        };
    };
    reopenSpace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Open */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlatformSpace"];
                };
            };
        };
    };
    getSpaceLimits: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceLimits"];
                };
            };
        };
    };
    setSpaceLimits: {
        parameters: {
            query?: never;
            header?: {
                "If-Match"?: string;
            };
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LimitsRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceLimits"];
                };
            };
        };
    };
    listSpaceTemplates: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceTemplates"];
                };
            };
        };
    };
    listSpaces: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
                /** @description A part of the name. Case and accents do not matter. */
                q?: string;
            };
            header?: {
                "If-None-Match"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageSpaceView"];
                };
            };
        };
    };
    createSpace: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateSpaceRequest"];
            };
        };
        responses: {
            /** @description The space */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Space"];
                };
            };
        };
    };
    getSpace: {
        parameters: {
            query?: never;
            header?: {
                "If-None-Match"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Space"];
                };
            };
        };
    };
    editSpace: {
        parameters: {
            query?: never;
            header?: {
                "If-Match"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SpaceChange"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Space"];
                };
            };
        };
    };
    listBans: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageBanView"];
                };
            };
        };
    };
    banUser: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BanRequest"];
            };
        };
        responses: {
            /** @description The person was banned already; the first reason stays */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Ban"];
                };
            };
            /** @description Banned */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Ban"];
                };
            };
        };
    };
    liftBan: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Lifted */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listChanges: {
        parameters: {
            query?: {
                cursor?: string;
                kind?: components["schemas"]["ChangeKind"];
                limit?: number;
                /** @description Only the weights and roles of this person */
                userId?: components["schemas"]["UUID"];
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChangeEntryPage"];
                };
            };
        };
    };
    listDelegates: {
        parameters: {
            query?: {
                limit?: number;
                /** @description For this proposal */
                proposalId?: components["schemas"]["UUID"];
                /** @description For proposals with this label */
                topic?: string;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DelegateList"];
                };
            };
        };
    };
    listDelegations: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Delegations"];
                };
            };
        };
    };
    setDelegations: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PutDelegationsRequest"];
            };
        };
        responses: {
            /** @description All my delegations in this space */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Delegations"];
                };
            };
        };
    };
    removeDelegation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                delegateId: components["schemas"]["UUID"];
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Taken back */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    previewElectorate: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ElectorateSize"];
                };
            };
        };
    };
    inviteList: {
        parameters: {
            query?: {
                /** @description The number of a column and its ColumnMeaning, such as 3:WEIGHT. 0:WEIGHT says that no column has weights. Can be repeated; a later one replaces an earlier one. */
                column?: string[];
                /** @description Confirms the roles above member in a list of invitations */
                confirmRoles?: boolean;
                /** @description Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA) */
                decimalMark?: components["schemas"]["DecimalMark"];
                /**
                 * @description The encoding of a text that is not Unicode
                 * @example windows-1256
                 */
                encoding?: string;
                /** @description A group of rows that a question names, with USE or SKIP, such as struck:SKIP. Can be repeated; a later one replaces an earlier one. */
                group?: string[];
                /** @description Takes the suggested answer to each question that has no other */
                guess?: boolean;
                /** @description For a person in several rows: add the weights, use the first row, or refuse the others */
                repeated?: components["schemas"]["ListRepeats"];
                /** @description Rounds weights as the sheet shows them, or else to four decimals */
                rounded?: boolean;
                /** @description The name of the sheet to read */
                sheet?: string;
                /** @description Uses the valid rows although others are not valid */
                skipInvalid?: boolean;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvitationListRequest"];
                "application/octet-stream": string;
                /**
                 * @example email,role,weight
                 *     ada@example.org,AUTHOR,1
                 *     charles@example.org,,
                 */
                "text/csv": string;
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvitationList"];
                };
            };
        };
    };
    previewInvitationList: {
        parameters: {
            query?: {
                /** @description The number of a column and its ColumnMeaning, such as 3:WEIGHT. 0:WEIGHT says that no column has weights. Can be repeated; a later one replaces an earlier one. */
                column?: string[];
                /** @description Confirms the roles above member in a list of invitations */
                confirmRoles?: boolean;
                /** @description Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA) */
                decimalMark?: components["schemas"]["DecimalMark"];
                /**
                 * @description The encoding of a text that is not Unicode
                 * @example windows-1256
                 */
                encoding?: string;
                /** @description A group of rows that a question names, with USE or SKIP, such as struck:SKIP. Can be repeated; a later one replaces an earlier one. */
                group?: string[];
                /** @description Takes the suggested answer to each question that has no other */
                guess?: boolean;
                /** @description For a person in several rows: add the weights, use the first row, or refuse the others */
                repeated?: components["schemas"]["ListRepeats"];
                /** @description Rounds weights as the sheet shows them, or else to four decimals */
                rounded?: boolean;
                /** @description How many people to show */
                rows?: number;
                /** @description The name of the sheet to read */
                sheet?: string;
                /** @description Uses the valid rows although others are not valid */
                skipInvalid?: boolean;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvitationListRequest"];
                "application/octet-stream": string;
                /**
                 * @example email,role,weight
                 *     ada@example.org,AUTHOR,1
                 *     charles@example.org,,
                 */
                "text/csv": string;
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPreview"];
                };
            };
        };
    };
    listInvitations: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
                /** @description Only invitations in this state */
                state?: components["schemas"]["InvitationState"];
                /** @description With true, only invitations that have a mailProblem */
                undelivered?: boolean;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageInvitationView"];
                };
            };
        };
    };
    createInvitation: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InviteRequest"];
            };
        };
        responses: {
            /** @description The same invitation is pending already; nothing was sent */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
            /** @description Invited */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
        };
    };
    revokeInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                invitationId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Revoked */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    correctInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                invitationId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddressCorrectionRequest"];
            };
        };
        responses: {
            /** @description The new invitation */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
        };
    };
    resendInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                invitationId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Sent again */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
        };
    };
    resendAllInvitations: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ResentInvitations"];
                };
            };
        };
    };
    joinSpace: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description I was a member already */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Joined */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    listJoinRequests: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageJoinRequestView"];
                };
            };
        };
    };
    createJoinRequest: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AskRequest"];
            };
        };
        responses: {
            /** @description My earlier request waits for a decision */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["JoinRequest"];
                };
            };
            /** @description Asked */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["JoinRequest"];
                };
            };
        };
    };
    admitJoinRequest: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AdmitRequest"];
            };
        };
        responses: {
            /** @description The person was admitted before; their role and weight stay */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Admitted */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    refuseJoinRequest: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Refused */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    withdrawJoinRequest: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Withdrawn */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    leaveSpace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Left */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listMembers: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
                /** @description A part of the name or handle. Case and accents do not matter. */
                q?: string;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageMemberView"];
                };
            };
        };
    };
    setMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PutMemberRequest"];
            };
        };
        responses: {
            /** @description Changed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Added */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Invited: the user becomes a member by accepting */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
        };
    };
    removeMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RemovalRequest"];
            };
        };
        responses: {
            /** @description Removed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    exportMembers: {
        parameters: {
            query?: {
                format?: "csv" | "xlsx";
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
        };
    };
    membersChecksum: {
        parameters: {
            query?: {
                format?: "csv" | "xlsx";
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The checksum and the name of the file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    getSpaceOverview: {
        parameters: {
            query?: never;
            header?: {
                "If-None-Match"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceOverview"];
                };
            };
        };
    };
    getVotingPower: {
        parameters: {
            query?: {
                /**
                 * @description An instant in the past. By default it is now
                 * @example 2026-02-28T12:00:00Z
                 */
                at?: string;
                explain?: boolean;
                /** @description The proposal that the weight is for. Delegations for this proposal alone count too. Give its labels as topic, otherwise delegations for a topic do not count */
                proposalId?: components["schemas"]["UUID"];
                /** @description A label of the proposal that the weight is for. Repeat the parameter for each label, in the order of the proposal: the first label with a delegation counts. Labels must be given even if proposalId is, because another service stores them */
                topic?: string[];
            };
            header?: never;
            path: {
                idOrSlug: string;
                userId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Power"];
                };
            };
        };
    };
    getSpaceSettings: {
        parameters: {
            query?: {
                version?: number;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceSettingsVersion"];
                };
            };
        };
    };
    setSpaceSettings: {
        parameters: {
            query?: never;
            header?: {
                "If-Match"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SpaceSettings"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SpaceSettingsVersion"];
                };
            };
        };
    };
    importWeights: {
        parameters: {
            query?: {
                /** @description The number of a column and its ColumnMeaning, such as 3:WEIGHT. 0:WEIGHT says that no column has weights. Can be repeated; a later one replaces an earlier one. */
                column?: string[];
                /** @description Confirms the roles above member in a list of invitations */
                confirmRoles?: boolean;
                /** @description Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA) */
                decimalMark?: components["schemas"]["DecimalMark"];
                /**
                 * @description The encoding of a text that is not Unicode
                 * @example windows-1256
                 */
                encoding?: string;
                /** @description A group of rows that a question names, with USE or SKIP, such as struck:SKIP. Can be repeated; a later one replaces an earlier one. */
                group?: string[];
                /** @description Takes the suggested answer to each question that has no other */
                guess?: boolean;
                /** @description For a person in several rows: add the weights, use the first row, or refuse the others */
                repeated?: components["schemas"]["ListRepeats"];
                /** @description Rounds weights as the sheet shows them, or else to four decimals */
                rounded?: boolean;
                /** @description The name of the sheet to read */
                sheet?: string;
                /** @description Uses the valid rows although others are not valid */
                skipInvalid?: boolean;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WeightItem"][];
                "application/octet-stream": string;
                /**
                 * @example handle,weight
                 *     ada,250
                 *     charles,100
                 */
                "text/csv": string;
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WeightImport"];
                };
            };
        };
    };
    previewWeightImport: {
        parameters: {
            query?: {
                /** @description The number of a column and its ColumnMeaning, such as 3:WEIGHT. 0:WEIGHT says that no column has weights. Can be repeated; a later one replaces an earlier one. */
                column?: string[];
                /** @description Confirms the roles above member in a list of invitations */
                confirmRoles?: boolean;
                /** @description Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA) */
                decimalMark?: components["schemas"]["DecimalMark"];
                /**
                 * @description The encoding of a text that is not Unicode
                 * @example windows-1256
                 */
                encoding?: string;
                /** @description A group of rows that a question names, with USE or SKIP, such as struck:SKIP. Can be repeated; a later one replaces an earlier one. */
                group?: string[];
                /** @description Takes the suggested answer to each question that has no other */
                guess?: boolean;
                /** @description For a person in several rows: add the weights, use the first row, or refuse the others */
                repeated?: components["schemas"]["ListRepeats"];
                /** @description Rounds weights as the sheet shows them, or else to four decimals */
                rounded?: boolean;
                /** @description How many people to show */
                rows?: number;
                /** @description The name of the sheet to read */
                sheet?: string;
                /** @description Uses the valid rows although others are not valid */
                skipInvalid?: boolean;
            };
            header?: never;
            path: {
                idOrSlug: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WeightListRequest"];
                "application/octet-stream": string;
                /**
                 * @example handle,weight
                 *     ada,250
                 *     charles,100
                 */
                "text/csv": string;
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPreview"];
                };
            };
        };
    };
    findUsers: {
        parameters: {
            query?: {
                /**
                 * @description The whole handle, in any case
                 * @example ada
                 */
                handle?: string;
                /** @description The id of an account. Repeat the parameter for each */
                id?: string[];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["People"];
                };
            };
        };
    };
    getUser: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PublicAccount"];
                };
            };
        };
    };
    getMyProfile: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
        };
    };
    closeMyAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Closed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    editMyProfile: {
        parameters: {
            query?: never;
            header?: {
                "If-Match"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProfileChange"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
        };
    };
    downloadMyData: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/zip": string;
                };
            };
        };
    };
    changeMyEmail: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangeAddressRequest"];
            };
        };
        responses: {
            /** @description The link will be sent */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    resendEmailConfirmation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The mail will be sent */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listMyIdentities: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageIdentityView"];
                };
            };
        };
    };
    addIdentity: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LinkIdentityRequest"];
            };
        };
        responses: {
            /** @description The identity */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Identity"];
                };
            };
        };
    };
    removeIdentity: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listMyInvitations: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageOwnInvitationView"];
                };
            };
        };
    };
    acceptInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                invitationId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description I was a member already; my role and weight stay */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            /** @description Joined */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    declineInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                invitationId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Declined */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listMySpaces: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageOwnSpaceView"];
                };
            };
        };
    };
    listProgramTokens: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PageProgramTokenView"];
                };
            };
        };
    };
    createProgramToken: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateTokenRequest"];
            };
        };
        responses: {
            /** @description The token, with its secret */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NewProgramToken"];
                };
            };
        };
    };
    revokeProgramToken: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Revoked */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
}
