package com.rechain.dao.voting.box.kind;

import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Selects the implementation of a step by the kind of vote, using {@link ForVoteKind}. */
public final class StepByVoteKind<T> {
    private final Map<Class<?>, T> byKind = new HashMap<>();
    private final T ordinary;

    /** Uses {@code ordinary} for all kinds without a bean of their own. */
    public StepByVoteKind(Instance<T> beans, T ordinary) {
        this.ordinary = ordinary;
        for (Instance.Handle<T> bean : beans.handles()) {
            ForVoteKind forKind = bean.getBean().getBeanClass().getAnnotation(ForVoteKind.class);
            if (forKind != null) {
                byKind.put(forKind.value(), bean.get());
            }
        }
    }

    public T of(VoteKind kind) {
        return byKind.getOrDefault(kind.getClass(), ordinary);
    }

    public void forEach(Consumer<T> action) {
        action.accept(ordinary);
        byKind.values().forEach(action);
    }
}
