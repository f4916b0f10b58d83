package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.UniqueKey;
import com.rechain.dao.user.shared.picture.UsedPictures;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.space.SpaceMembers.Standing;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.NotAllowed;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.Stale;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.Updated;
import com.rechain.dao.user.spaces.core.space.founding.FoundingSettings;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.space.founding.SpaceCreateOutcome;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Creates and changes spaces. Each change commits together with its event. */
@ApplicationScoped
public class SpaceService {
    private final SpaceRepository spaces;
    private final SpaceMembers members;
    private final WeightScaleChanges weights;
    private final FoundingSettings settings;
    private final UsedPictures pictures;
    private final Invalidations invalidations;
    private final Outbox outbox;
    private final ChangeLog log;
    private final Clock clock;
    private final SpaceKinds kinds;

    SpaceService(
            SpaceRepository spaces,
            SpaceMembers members,
            WeightScaleChanges weights,
            FoundingSettings settings,
            UsedPictures pictures,
            Invalidations invalidations,
            Outbox outbox,
            ChangeLog log,
            Clock clock,
            SpaceKinds kinds) {
        this.spaces = spaces;
        this.members = members;
        this.weights = weights;
        this.settings = settings;
        this.pictures = pictures;
        this.invalidations = invalidations;
        this.outbox = outbox;
        this.log = log;
        this.clock = clock;
        this.kinds = kinds;
    }

    /** Creates a space with its founder as owner. A unique index settles races for a slug. */
    public SpaceCreateOutcome create(NewSpace values, UUID founder) {
        try {
            return new SpaceCreateOutcome.Created(
                    QuarkusTransaction.joiningExisting().call(() -> insert(values, founder)));
        } catch (RuntimeException e) {
            if (UniqueKey.violatedBy(e).filter("uq_space_slug"::equals).isPresent()) {
                return new SpaceCreateOutcome.SlugTaken();
            }
            throw e;
        }
    }

    /** Changes the space if {@code editor} may and {@code ifMatch} names the current version. */
    @Transactional
    public SpaceUpdateOutcome update(
            SpaceKey key, UUID editor, String ifMatch, SpaceChange change) {
        Space space = spaces.find(key).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Standing standing = members.standing(space.view().id(), editor);
        if (standing == Standing.NOT_A_MEMBER && space.visibility() == Visibility.PRIVATE) {
            return new UnknownSpace();
        }
        if (standing != Standing.OWNER_OR_ADMIN) {
            return new NotAllowed();
        }
        if (!new EntityTag(space.version()).isNamedBy(ifMatch)) {
            return new Stale();
        }
        change.requireAllowedIn(space.view(), kinds.policy(space.view().kind()));
        WeightScale before = space.view().scale();
        WeightScale after = change.applyTo(before);
        if (!after.equals(before)) {
            // After a concurrent change, the version check fails and rolls this back.
            weights.change(space.view().id(), before, after, editor);
        }
        return applyChange(space, change, editor);
    }

    /**
     * Closes the space: it can be read as before, but gets no new members and proposals. Returns
     * false if it is closed already. Needs the lock of its roster.
     */
    @Transactional(TxType.MANDATORY)
    public boolean close(UUID id, String reason) {
        Space space = spaces.findById(id);
        if (space.isClosed()) {
            return false;
        }
        space.close(reason, clock.instant());
        announceChange(space);
        return true;
    }

    /** Opens a closed space again; returns false if it is open. Needs the lock of its roster. */
    @Transactional(TxType.MANDATORY)
    public boolean reopen(UUID id) {
        Space space = spaces.findById(id);
        if (!space.isClosed()) {
            return false;
        }
        space.reopen(clock.instant());
        announceChange(space);
        return true;
    }

    /** Sets whether a space is the official one of its ERC-20 token; false if unchanged. */
    @Transactional(TxType.MANDATORY)
    public boolean markOfficial(UUID id, boolean official) {
        Space space = spaces.findById(id);
        boolean changed = space.markOfficial(official, clock.instant());
        if (changed) {
            announceChange(space);
        }
        return changed;
    }

    /** The space, read from the primary. */
    @Transactional
    public Optional<SpaceView> find(SpaceKey key) {
        return spaces.find(key).map(Space::view);
    }

    /** The space if {@code viewer} may see it, read from the primary. */
    @Transactional
    public Optional<SpaceView> findVisible(SpaceKey key, UUID viewer) {
        return find(key)
                .filter(space ->
                        space.visibility() != Visibility.PRIVATE
                                || members.standing(space.id(), viewer) != Standing.NOT_A_MEMBER);
    }

    private SpaceView insert(NewSpace values, UUID founder) {
        Instant now = clock.instant();
        Space space = Space.create(Ids.next(), values, founder, now);
        spaces.persistAndFlush(space);
        SpaceView view = space.view();
        append(
                view,
                SpaceEvent.Created.TYPE,
                new SpaceEvent.Created(
                        view.id(), view.slug(), view.name(), view.visibility(), founder, now));
        members.addFounder(view, founder, now);
        weights.open(view.id(), view.scale(), now);
        if (values.template() != null) {
            settings.set(view.id(), values.template(), values, founder, now);
        }
        return view;
    }

    private SpaceUpdateOutcome applyChange(Space space, SpaceChange change, UUID editor) {
        SpaceView before = space.view();
        space.update(change, clock.instant());
        SpaceView view = announceChange(space);
        log.add(
                view.id(),
                ChangeLog.Author.person(editor, view.updatedAt()),
                List.of(
                        new LoggedChange(
                                ChangeKind.VISIBILITY,
                                null,
                                before.visibility(),
                                view.visibility()),
                        new LoggedChange(
                                ChangeKind.JOINING, null, before.joining(), view.joining())));
        if (change.logo() != null || change.cover() != null) {
            pictures.set(view.id(), view.logo(), view.cover());
        }
        return new Updated(view);
    }

    /** Stores the changed space and its event. */
    private SpaceView announceChange(Space space) {
        spaces.flush();
        SpaceView view = space.view();
        append(
                view,
                SpaceEvent.SettingsChanged.TYPE,
                new SpaceEvent.SettingsChanged(
                        view.id(),
                        view.slug(),
                        view.name(),
                        view.logo(),
                        view.cover(),
                        view.visibility(),
                        view.closedReason(),
                        view.weightDecimals(),
                        view.version(),
                        view.updatedAt()));
        return view;
    }

    private void append(SpaceView about, String type, SpaceEvent event) {
        outbox.append(type, about.id(), event);
        invalidations.afterCommit(PublicSpaceCache.tagsOf(about));
    }
}
