package com.rechain.dao.user.identity.programtoken;

import java.time.Duration;

/** The result of creating a program token (a personal API token). */
public sealed interface CreateTokenOutcome {
    record Created(NewProgramTokenView token) implements CreateTokenOutcome {}

    record WrongPassword() implements CreateTokenOutcome {}

    record TooManyTokens() implements CreateTokenOutcome {}

    record Throttled(Duration delay) implements CreateTokenOutcome {}
}
