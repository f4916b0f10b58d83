package com.rechain.dao.user.spaces.members.invitation.validity;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists all orders of a few things. */
final class Orders {
    private Orders() {}

    static <T> List<List<T>> of(List<T> things) {
        if (things.size() < 2) {
            return List.of(things);
        }
        List<List<T>> orders = new ArrayList<>();
        for (int i = 0; i < things.size(); i++) {
            List<T> rest = new ArrayList<>(things);
            T first = rest.remove(i);
            of(rest).forEach(order ->
                    orders.add(Stream.concat(Stream.of(first), order.stream()).toList()));
        }
        return orders;
    }
}
