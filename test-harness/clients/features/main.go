// Command features times one feature of the etcd API on one store, with etcd's own client.
// bin/lab bench features runs it on two stores in turns.
//
//	features list          prints the names of the features
//	features FLAGS fill    writes the keys that the features read
//	features FLAGS NAME    prints how many nanoseconds the feature took
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"slices"
	"strings"
	"time"
)

func main() {
	endpoints := flag.String("endpoints", "", "the members' URLs, separated by commas")
	authority := flag.String("cacert", "", "the file with the members' CA")
	login := flag.String("user", "", "name:password")
	flag.Parse()
	log.SetFlags(0)
	if flag.Arg(0) == "list" {
		for _, f := range features {
			fmt.Println(f.name)
		}
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	s := newStore(ctx, strings.Split(*endpoints, ","), *authority, *login)
	if flag.Arg(0) == "fill" {
		s.write(smallKeys, smallCount, smallBytes)
		s.write(objects, objectCount, objectBytes)
		return
	}

	at := slices.IndexFunc(features, func(f feature) bool { return f.name == flag.Arg(0) })
	if at < 0 {
		log.Fatalf("there is no feature %q: features list names them", flag.Arg(0))
	}
	work := features[at].prepare(s)
	began := time.Now()
	work()
	fmt.Println(time.Since(began).Nanoseconds())
}
