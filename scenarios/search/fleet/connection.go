//go:build !js && !wasip1

package fleet

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
)

// connection is a connection to a JetStream server.
type connection struct {
	account *jetstream.AccountInfo
	nc      *nats.Conn
	js      jetstream.JetStream
	say     func(string)
}

const builds = true

// maxOutage is how long a server may be unreachable before work is abandoned.
const maxOutage = 10 * time.Minute

// addresses validates the URLs and returns them without credentials.
func (l *Link) addresses() (string, error) {
	var out []string
	for part := range strings.SplitSeq(l.URL, ",") {
		u, err := url.Parse(strings.TrimSpace(part))
		if err != nil || u.Host == "" || !slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme) {
			return "", errors.New("--nats: write nats://HOST:4222 or tls://HOST:4222, several with commas; a user and password before HOST@ with %xx for special characters")
		}
		out = append(out, u.Scheme+"://"+u.Host)
	}
	return strings.Join(out, ","), nil
}

// options converts the settings to NATS options. Errors name the flag and the file.
func (l *Link) options() ([]nats.Option, error) {
	var out []nats.Option
	for _, f := range []struct{ flag, file string }{{"creds", l.Creds}, {"tls-ca", l.CA}, {"tls-cert", l.Cert}, {"tls-key", l.Key}} {
		if f.file == "" {
			continue
		}
		if info, err := os.Stat(f.file); err != nil || !info.Mode().IsRegular() {
			return nil, fmt.Errorf("--%s %s: there is no such file", f.flag, f.file)
		}
		if _, err := bounded.ReadFile(f.file, bounded.Limit{Bytes: 4 << 20, Of: "credentials"}); err != nil { // the client has no limit
			return nil, fmt.Errorf("--%s: %w", f.flag, err)
		}
	}
	if l.Creds != "" {
		out = append(out, nats.UserCredentials(l.Creds))
	}
	if l.User != "" {
		out = append(out, nats.UserInfo(l.User, l.Password))
	}
	if l.CA != "" {
		out = append(out, nats.RootCAs(l.CA))
	}
	if (l.Cert == "") != (l.Key == "") {
		return nil, errors.New("--tls-cert and --tls-key belong together: give both")
	}
	if l.Cert != "" {
		out = append(out, nats.ClientCert(l.Cert, l.Key))
	}
	return out, nil
}

// dial connects. The first attempt must succeed; after that, a lost connection is re-established.
func dial(ctx context.Context, l Link, say func(string), more ...nats.Option) (*connection, error) {
	where, err := l.addresses()
	if err != nil {
		return nil, err
	}
	options, err := l.options()
	if err != nil {
		return nil, err
	}
	k := &connection{say: say}
	options = append(append(options, more...), nats.Name("lgos-sim "+processName()), nats.MaxReconnects(-1), nats.ReconnectWait(time.Second), nats.Timeout(10*time.Second),
		nats.DisconnectErrHandler(func(_ *nats.Conn, err error) {
			if err != nil {
				k.logf("the NATS server at %s is gone (%v): trying again", where, err)
			}
		}),
		nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) {
			if errors.Is(err, nats.ErrPermissionViolation) {
				k.logf("%v: give the user the rights that lgos-sim worker --help lists", err)
			}
		}))
	if k.nc, err = nats.Connect(l.URL, options...); err != nil {
		return nil, fmt.Errorf("--nats: %s: %w", where, err)
	}
	if k.js, err = jetstream.New(k.nc); err == nil {
		err = k.retry(ctx, func(ctx context.Context) error {
			account, err := k.js.AccountInfo(ctx)
			if err == nil {
				k.account = account
			}
			return err
		})
	}
	if err != nil {
		k.nc.Close()
		switch {
		case errors.Is(err, jetstream.ErrJetStreamNotEnabledForAccount):
			err = errors.New("this user's account has no JetStream: add jetstream: enabled to the account in the server's configuration")
		case errors.Is(err, jetstream.ErrJetStreamNotEnabled):
			err = errors.New("it has no JetStream: start nats-server with -js")
		}
		return nil, fmt.Errorf("--nats: %s: %w", where, err)
	}
	return k, nil
}

func (k *connection) logf(format string, args ...any) { say(k.say, format, args...) }

// retry calls f until it succeeds or fails permanently, since a server may be down or a cluster leaderless for a while.
// f must be idempotent.
func (k *connection) retry(ctx context.Context, f func(context.Context) error) error {
	for wait, since := 50*time.Millisecond, time.Now(); ; wait = min(2*wait, 5*time.Second) {
		c, cancel := context.WithTimeout(ctx, 10*time.Second)
		err := f(c)
		cancel()
		if err == nil || ctx.Err() != nil || !isTransient(err) || time.Since(since) > maxOutage {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(wait):
		}
	}
}

// flush waits until the server has received all that was sent, and this process all that the server had for it.
func (k *connection) flush(ctx context.Context) error {
	return k.retry(ctx, func(ctx context.Context) error {
		err := k.nc.FlushWithContext(ctx)
		if errors.Is(err, nats.ErrConnectionClosed) && !k.nc.IsClosed() { // the client reports a reconnection so
			return nats.ErrDisconnected
		}
		return err
	})
}

// explainReplicas adds the fix to the error of a single server that was asked for several replicas.
func explainReplicas(err error, replicas int) error {
	const replicasNotSupported = 10074 // the server's JSStreamReplicasNotSupportedErr
	if api := (*jetstream.APIError)(nil); errors.As(err, &api) && api.ErrorCode == replicasNotSupported {
		return fmt.Errorf("--replicas %d needs a cluster of that many NATS servers, and this is a single one: use --replicas 1 (%w)", replicas, err)
	}
	return err
}

// isTransient reports whether an error may clear by itself.
func isTransient(err error) bool {
	var api *jetstream.APIError
	if errors.As(err, &api) {
		isOff := api.ErrorCode == jetstream.JSErrCodeJetStreamNotEnabled || api.ErrorCode == jetstream.JSErrCodeJetStreamNotEnabledForAccount
		return api.Code == 503 && !isOff
	}
	return slices.ContainsFunc([]error{
		context.DeadlineExceeded, nats.ErrTimeout, nats.ErrNoResponders, nats.ErrDisconnected, nats.ErrConnectionReconnecting, nats.ErrReconnectBufExceeded,
		nats.ErrStaleConnection, jetstream.ErrNoStreamResponse,
	}, func(transient error) bool { return errors.Is(err, transient) })
}

// alive reports whether a session's coordinator is still running.
func (k *connection) alive(ctx context.Context, id, session string) (who string, ok bool, err error) {
	c, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	m, err := k.nc.RequestWithContext(c, aliveSubject(id, session), nil)
	switch {
	case err == nil:
		return string(m.Data), true, nil
	case errors.Is(err, nats.ErrNoResponders):
		return "", false, nil
	case errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil: // it is subscribed, but slow
		return "a process that does not answer", true, nil
	}
	return "", false, err
}

// Names in the server. All start with lgos, so that one permission rule covers them.
const (
	sweepsBucket = "lgos-sweeps" // sweep specs, by id
	consumer     = "fleet"
)

func jobsStream(id string) string            { return "lgos-" + id + "-jobs" }
func resultsStream(id string) string         { return "lgos-" + id + "-results" }
func findsBucket(id string) string           { return "lgos-" + id + "-finds" }
func jobSubject(id string) string            { return "lgos." + id + ".job" }
func resultSubject(id, number string) string { return "lgos." + id + ".result." + number }
func takenSubject(id string) string          { return "lgos." + id + ".taken" }
func aliveSubject(id, session string) string { return "lgos." + id + ".alive." + session }

// sweeps opens or creates the bucket of sweep specs.
func (k *connection) sweeps(ctx context.Context, replicas int) (kv jetstream.KeyValue, err error) {
	err = k.retry(ctx, func(ctx context.Context) error {
		if kv, err = k.js.KeyValue(ctx, sweepsBucket); errors.Is(err, jetstream.ErrBucketNotFound) {
			kv, err = k.js.CreateOrUpdateKeyValue(ctx, jetstream.KeyValueConfig{
				Bucket: sweepsBucket, Description: "sweeps of lgos-sim", Replicas: replicas,
				MaxBytes: k.streamSize(specBytes, replicas),
			})
		}
		return err
	})
	return kv, err
}
