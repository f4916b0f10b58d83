// Generated from contracts/openapi/notification-service.yaml by `npm run types`. Do not edit.

export interface paths {
    "/api/v1/notifications": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists my notifications, the newest first, with the number of unread ones */
        get: operations["listNotifications"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/preferences": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Shows how I am told of what
         * @description The ETag names the version.
         */
        get: operations["notificationPreferences"];
        /**
         * Sets how I am told of what
         * @description Replaces all preferences. They apply to what happens from now on.
         */
        put: operations["setNotificationPreferences"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Marks some or all of my notifications as read
         * @description Send either ids or until. Repeating it changes nothing.
         */
        post: operations["markNotificationsRead"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notifications/unsubscribe/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Shows what an unsubscribe link is about
         * @description This changes nothing.
         */
        get: operations["subscription"];
        put?: never;
        /**
         * Ends mails of one kind, or all notification mails
         * @description Needs no sign-in. Can be repeated.
         */
        post: operations["unsubscribe"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/proposals/{id}/turnout": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * How many have voted, and when the others can be reminded
         * @description For admins and owners. It has no choices, so it also answers while the rules hide the tally.
         */
        get: operations["turnout"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/proposals/{id}/turnout/missing-voters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists who can vote and has not
         * @description For admins and owners. Invitees who count are listed. People whose whole weight delegates have cast are not.
         */
        get: operations["listMissingVoters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/proposals/{id}/turnout/reminders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reminds all who have not voted
         * @description For admins and owners, at the earliest four hours after the last reminder. People are told as they have chosen for VOTE_ENDS_SOON.
         */
        post: operations["remindMissingVoters"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{spaceId}/webhooks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Lists the webhooks of a space */
        get: operations["listWebhooks"];
        put?: never;
        /**
         * Adds a webhook to a space
         * @description Each chosen event is sent as a signed POST. The key is the one of the space's proposals: GET /api/v1/proposals/webhook-key.
         */
        post: operations["addWebhook"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{spaceId}/webhooks/{webhookId}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Shows a webhook
         * @description The ETag names the version.
         */
        get: operations["webhook"];
        /** Changes a webhook */
        put: operations["setWebhook"];
        post?: never;
        /**
         * Removes a webhook
         * @description What has not been sent yet is not sent any more.
         */
        delete: operations["removeWebhook"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Lists what was sent to a webhook, the newest first, with every attempt
         * @description Deliveries are kept for 30 days.
         */
        get: operations["listWebhookDeliveries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries/{deliveryId}/send": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sends a delivery again
         * @description With the same body and the same Dao-Delivery. Then it is tried as a new one is.
         */
        post: operations["sendWebhookAgain"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        AdminTurnout: {
            /**
             * Format: int64
             * @description How many of them have.
             */
            ballots: number;
            /**
             * @description The weight of all ballots, with delegated weight.
             * @example 1250
             */
            castWeight: string;
            /** @description From when on an admin can send a reminder; null if not while the vote is open. */
            remindableAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            /** @description When the last reminder was sent, by the clock or by an admin. */
            remindedAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            /**
             * @description The weight of all who can vote.
             * @example 1731
             */
            totalWeight: string;
            /**
             * Format: int64
             * @description How many people can vote.
             */
            voters: number;
        };
        /** @description Roles, or weights as decimal numbers such as 1250.5. */
        ChangedValue: {
            after: string;
            before: string;
        };
        /** @enum {string} */
        DeliveryState: "WAITING" | "DONE" | "FAILED";
        /**
         * Format: date-time
         * @example 2022-03-10T16:15:50Z
         */
        Instant: string;
        MissingVoter: {
            /** @description Null for an account that is not active, and an invitee without a name. */
            displayName: string | null;
            /** @description The invited address. Programs do not get it. */
            email: string | null;
            /** @description Whether reminders have an address to go to. */
            hasAddress: boolean;
            /** @description An invitee who has not joined. Then voterId is not that of an account. */
            invited: boolean;
            voterId: components["schemas"]["UUID"];
        };
        MissingVoterPage: {
            items: components["schemas"]["MissingVoter"][];
            nextCursor: string | null;
        };
        Notification: {
            /** @description Who did it, if it was a person. */
            actorId: ((string | components["schemas"]["UUID"] | null) | null) | components["schemas"]["UUID"] | null;
            /** @description For MEMBERSHIP_CHANGED. */
            change: components["schemas"]["ChangedValue"] | null;
            commentId: components["schemas"]["UUID"] | null;
            /** @description When the vote ends, as it is known now. */
            endsAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            id: components["schemas"]["UUID"];
            kind: components["schemas"]["NotificationKind"];
            proposalId: components["schemas"]["UUID"] | null;
            proposalTitle: string | null;
            readAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            /** @description What the actor wrote about it. A withdrawal has the candidate here. */
            reason: string | null;
            /** @description Since when the app shows it. */
            shownAt: components["schemas"]["Instant"];
            spaceId: components["schemas"]["UUID"] | null;
            spaceName: string | null;
            /** @description What exactly happened, for kinds that have several cases. */
            variant: ((string | components["schemas"]["Variant"] | null) | null) | components["schemas"]["Variant"] | null;
            /** @description Whether the vote has a result, or was canceled. That can be before endsAt. */
            voteOver: boolean;
        };
        /** @enum {string} */
        NotificationKind: "INVITED" | "JOINED" | "JOIN_REQUESTED" | "VOTE_OPENED" | "VOTE_ENDS_SOON" | "RESULT" | "DELEGATION" | "REPLY" | "MENTION" | "MODERATION" | "EXECUTION_FAILED" | "MEMBERSHIP_CHANGED" | "TRUSTEE";
        NotificationPage: {
            items: components["schemas"]["Notification"][];
            nextCursor: string | null;
            /**
             * Format: int32
             * @description How many are unread in all; 100 means 100 or more.
             */
            unread: number;
        };
        NotificationPreference: {
            /** @description When the app shows it. */
            app: components["schemas"]["Timing"];
            kind: components["schemas"]["NotificationKind"];
            /** @description When it is mailed. */
            mail: components["schemas"]["Timing"];
            /** @description The space for which it holds. Null for all spaces without a preference of their own. */
            spaceId?: ((string | components["schemas"]["UUID"] | null) | null) | components["schemas"]["UUID"] | null;
        };
        NotificationPreferences: {
            /** @description One for each kind, and those for single spaces. */
            items: components["schemas"]["NotificationPreference"][];
            /**
             * Format: int32
             * @description The hour of my daily summary, in the time zone of my profile.
             */
            summaryHour: number;
        };
        NotificationPreferencesRequest: {
            /** @description Kinds that are missing are set back to their defaults. */
            items: components["schemas"]["NotificationPreference"][];
            /**
             * Format: int32
             * @description The hour of my daily summary, in the time zone of my profile. Null for the default.
             */
            summaryHour?: number | null;
        };
        NotificationsRead: {
            /** @description The ids of those that were read. */
            ids?: string[] | null;
            /** @description Marks all that the app showed until then. Send the shownAt of the newest one. */
            until?: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
        };
        /** @description An error (RFC 9457); some have more fields */
        Problem: {
            /**
             * @description The stable code of the error, for programs
             * @enum {string}
             */
            code: "bad-gateway" | "forbidden" | "gateway-timeout" | "headers-too-large" | "idempotency-key-reused" | "internal-error" | "malformed-request" | "membership-unknown" | "method-not-allowed" | "not-acceptable" | "not-found" | "payload-too-large" | "precondition-failed" | "precondition-required" | "request-timeout" | "state-conflict" | "too-many-requests" | "too-many-webhooks" | "unauthenticated" | "unavailable" | "unsupported-media-type" | "uri-too-long" | "webhooks-off";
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
        Subscription: {
            /** @description False if the mail was an invitation to an address without an account */
            hasAccount: boolean;
            /** @description Null if the mail had news of several kinds */
            kind: components["schemas"]["NotificationKind"] | null;
            /**
             * @description The language of the mail
             * @example de
             */
            language: string;
        };
        /** @enum {string} */
        Timing: "AT_ONCE" | "DAILY" | "NEVER";
        UnsubscribeRequest: {
            scope: components["schemas"]["UnsubscribeScope"];
        };
        /** @enum {string} */
        UnsubscribeScope: "KIND" | "ALL";
        /** Format: uuid */
        UUID: string;
        /** @enum {string} */
        Variant: "SUCCEEDED" | "DEFEATED" | "NO_QUORUM" | "TIED" | "VETOED" | "SURVEY_DONE" | "CANCELED" | "GIVEN" | "TAKEN_BACK" | "REMOVED" | "BANNED" | "REFUSED" | "COMMENT_HIDDEN" | "COMMENT_SHOWN" | "COMMENT_TAKEN_DOWN" | "COMMENT_REPORTED" | "MUTED" | "UNMUTED" | "WEIGHT" | "ROLE" | "BEGIN" | "CONTINUE" | "OPEN" | "WITHDRAWAL" | "WITHDRAWAL_CHANGEABLE";
        Webhook: {
            active: boolean;
            createdAt: components["schemas"]["Instant"];
            createdBy: components["schemas"]["UUID"];
            events: string[];
            id: components["schemas"]["UUID"];
            spaceId: components["schemas"]["UUID"];
            url: string;
        };
        WebhookAttempt: {
            /**
             * Format: int32
             * @description The number of the attempt, from 1.
             */
            attempt: number;
            /** @description What the receiver responded, or why there was no response. */
            detail: string | null;
            /** @description Null while it is running, or if it was interrupted. */
            endedAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            /** @description UNSURE: it is tried again. REFUSED: it is not. */
            result: ("DONE" | "UNSURE" | "REFUSED" | null) | null;
            startedAt: components["schemas"]["Instant"];
        };
        WebhookDelivery: {
            attempts: components["schemas"]["WebhookAttempt"][];
            createdAt: components["schemas"]["Instant"];
            event: string;
            id: components["schemas"]["UUID"];
            /** @description When it is tried next. Null if it is not. */
            nextAttemptAt: ((string | components["schemas"]["Instant"] | null) | null) | components["schemas"]["Instant"] | null;
            state: components["schemas"]["DeliveryState"];
        };
        WebhookDeliveryPage: {
            items: components["schemas"]["WebhookDelivery"][];
            nextCursor: string | null;
        };
        WebhookList: {
            items: components["schemas"]["Webhook"][];
        };
        WebhookRequest: {
            /** @description With false, nothing is sent. By default true. */
            active?: boolean | null;
            /** @description Event types, such as proposal.concluded.v1. */
            events: string[];
            /** @example https://example.org/hook */
            url: string;
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    listNotifications: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
                /** @description With true, only those that are unread. */
                unread?: boolean;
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
                    "application/json": components["schemas"]["NotificationPage"];
                };
            };
        };
    };
    notificationPreferences: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description My preferences, complete with the defaults */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationPreferences"];
                };
            };
        };
    };
    setNotificationPreferences: {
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
                "application/json": components["schemas"]["NotificationPreferencesRequest"];
            };
        };
        responses: {
            /** @description The new preferences */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationPreferences"];
                };
            };
        };
    };
    markNotificationsRead: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NotificationsRead"];
            };
        };
        responses: {
            /** @description They are marked as read */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    subscription: {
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
            /** @description The subscription */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Subscription"];
                };
            };
        };
    };
    unsubscribe: {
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
                "application/json": components["schemas"]["UnsubscribeRequest"];
            };
        };
        responses: {
            /** @description Ended */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Subscription"];
                };
            };
        };
    };
    turnout: {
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
            /** @description The turnout */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AdminTurnout"];
                };
            };
        };
    };
    listMissingVoters: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                id: components["schemas"]["UUID"];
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
                    "application/json": components["schemas"]["MissingVoterPage"];
                };
            };
        };
    };
    remindMissingVoters: {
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
            /** @description They will be reminded at once */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listWebhooks: {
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
            /** @description All webhooks */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WebhookList"];
                };
            };
        };
    };
    addWebhook: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                spaceId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookRequest"];
            };
        };
        responses: {
            /** @description The webhook */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
        };
    };
    webhook: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
                webhookId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The webhook */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
        };
    };
    setWebhook: {
        parameters: {
            query?: never;
            header?: {
                "If-Match"?: string;
            };
            path: {
                spaceId: components["schemas"]["UUID"];
                webhookId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookRequest"];
            };
        };
        responses: {
            /** @description The webhook as it is now */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
        };
    };
    removeWebhook: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
                webhookId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is removed */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    listWebhookDeliveries: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                spaceId: components["schemas"]["UUID"];
                webhookId: components["schemas"]["UUID"];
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
                    "application/json": components["schemas"]["WebhookDeliveryPage"];
                };
            };
        };
    };
    sendWebhookAgain: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                deliveryId: components["schemas"]["UUID"];
                spaceId: components["schemas"]["UUID"];
                webhookId: components["schemas"]["UUID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It will be sent at once */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
}
