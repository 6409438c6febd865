//go:build !lean && !wasm

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live/publish"
)

const maxManifestDays = 3650

func newPublish() *cobra.Command {
	var o publish.Options
	var rollback, renew bool
	var days int
	cmd := &cobra.Command{
		Use:   "publish",
		Short: "Sign a release of the node, to which tabs then update",
		Long: `publish signs the node of a built page, and writes it with a manifest into update/ in the folder from
which the page is served. Tabs verify and download it, and run it from their next start.

The first time, --root-key creates the offline key, which appoints the signing key. Keep it off the
server. Give it again only to replace a signing key that is lost or stolen.`,
		Example: `  lgos-sim publish --root-key /media/stick/root-key.json
  lgos-sim publish --from new-build/web --percent 10
  lgos-sim publish --rollback`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			releases := cmd.Flag("from").Changed || cmd.Flag("percent").Changed
			switch {
			case rollback && renew, (rollback || renew) && releases:
				return errors.New("give only one of --rollback, --renew, and a release's --from or --percent")
			case days < 1 || days > maxManifestDays:
				return fmt.Errorf("--days %d is not in 1..%d", days, maxManifestDays)
			case rollback:
				o.Action = publish.Rollback
			case renew:
				o.Action = publish.Renew
			}
			if o.To == "" {
				o.To, err = defaultPage("--to")
			}
			if err != nil {
				return err
			}
			o.Now, o.Lifetime = time.Now(), time.Duration(days)*24*time.Hour
			result, err := publish.Run(o)
			if err != nil {
				return err
			}
			printPublished(newPrinter(cmd.OutOrStdout()), result, &o)
			return nil
		},
	}
	fs := cmd.Flags()
	fs.StringVar(&o.To, "to", "", "the `FOLDER` of the served page (default: web, beside this program)")
	fs.StringVar(&o.From, "from", "", "the `FOLDER` of the built page whose node is released (default: as --to)")
	fs.IntVar(&o.Percent, "percent", 100, "give the release to this `PERCENT` of the tabs")
	fs.BoolVar(&rollback, "rollback", false, "withdraw the newest release, and return to the one before")
	fs.BoolVar(&renew, "renew", false, "only sign the manifest again")
	fs.IntVar(&days, "days", 90, "the manifest starts downloads for so many `DAYS`")
	fs.StringVar(&o.Key, "key", "signing-key.json", "the `FILE` of the signing key")
	fs.StringVar(&o.RootKey, "root-key", "", "appoint a new signing key with the offline key in this `FILE`")
	return cmd
}

func printPublished(p *printer, r *publish.Result, o *publish.Options) {
	var none [32]byte
	if r.NewRoot {
		p.row("root    ", fmt.Sprintf("%x, created in %s: keep that file off the server", r.Root[:6], o.RootKey))
	}
	if r.NewSigningKey {
		p.row("key     ", "a new signing key is in "+o.Key)
	}
	if r.Withdrawn != none {
		p.row("stopped ", fmt.Sprintf("%x, which no tab starts again", r.Withdrawn[:6]))
	}
	stable := "the page's own node"
	if r.Stable != none {
		stable = fmt.Sprintf("%x", r.Stable[:6])
	}
	if r.Candidate != none {
		p.row("release ", fmt.Sprintf("%x for %d %% of the tabs, and %s for the others", r.Candidate[:6], r.Percent, stable))
	} else {
		p.row("release ", stable+" for all tabs")
	}
	p.row("expires ", time.Unix(0, int64(r.Expires)).UTC().Format(time.DateOnly)+"; before that, publish again or use --renew")
	p.row("folder  ", o.To)
}
