package com.rechain.dao.voting.box.kind;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a bean that replaces an ordinary step for one kind of vote. See {@link StepByVoteKind}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ForVoteKind {
    Class<? extends VoteKind> value();
}
