package main

import (
	"encoding/json"
	"errors"
	"path"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
	"go-micro.dev/v5/registry"
)

const root = "/micro-registry"

func init() {
	inServers["zookeeper"] = newZookeeperRegistry
}

// The registry of go-micro's plugin for ZooKeeper, as far as services and callers need it. That
// plugin is published no more, so this one keeps to its paths, its values and its kind of nodes,
// which nobody removes when their program is killed:
// https://github.com/micro/go-micro/tree/1cd7cfaa6cbb/plugins/registry/zookeeper
type zookeeperRegistry struct {
	connection *zk.Conn
	options    registry.Options
}

func newZookeeperRegistry(options ...registry.Option) registry.Registry {
	r := &zookeeperRegistry{}
	r.Init(options...)
	connection, _, err := zk.Connect(r.options.Addrs, 5*time.Second, zk.WithLogInfo(false))
	if err != nil {
		panic(err)
	}
	r.connection = connection
	return r
}

func (r *zookeeperRegistry) Init(options ...registry.Option) error {
	for _, set := range options {
		set(&r.options)
	}
	return nil
}

func (r *zookeeperRegistry) Options() registry.Options { return r.options }

func (r *zookeeperRegistry) String() string { return "zookeeper" }

func pathOf(names ...string) string {
	whole := root
	for _, name := range names {
		whole += "/" + strings.ReplaceAll(name, "/", "-")
	}
	return whole
}

func (r *zookeeperRegistry) Register(service *registry.Service, _ ...registry.RegisterOption) error {
	for _, node := range service.Nodes {
		single := *service
		single.Nodes = []*registry.Node{node}
		value, err := json.Marshal(&single)
		if err != nil {
			return err
		}
		if err := r.write(pathOf(service.Name, node.Id), value); err != nil {
			return err
		}
	}
	return nil
}

func (r *zookeeperRegistry) write(at string, value []byte) error {
	_, err := r.connection.Set(at, value, -1)
	if err != zk.ErrNoNode {
		return err
	}
	for _, parent := range []string{root, path.Dir(at)} {
		_, err := r.connection.Create(parent, nil, 0, zk.WorldACL(zk.PermAll))
		if err != nil && err != zk.ErrNodeExists {
			return err
		}
	}
	_, err = r.connection.Create(at, value, 0, zk.WorldACL(zk.PermAll))
	return err
}

func (r *zookeeperRegistry) Deregister(service *registry.Service, _ ...registry.DeregisterOption) error {
	for _, node := range service.Nodes {
		if err := r.connection.Delete(pathOf(service.Name, node.Id), -1); err != nil {
			return err
		}
	}
	return nil
}

func (r *zookeeperRegistry) GetService(name string, _ ...registry.GetOption) ([]*registry.Service, error) {
	children, _, err := r.connection.Children(pathOf(name))
	if err == zk.ErrNoNode {
		return nil, registry.ErrNotFound
	}
	if err != nil {
		return nil, err
	}
	versions := map[string]*registry.Service{}
	for _, child := range children {
		single, err := r.read(pathOf(name, child))
		if err != nil {
			return nil, err
		}
		if known := versions[single.Version]; known != nil {
			known.Nodes = append(known.Nodes, single.Nodes...)
		} else {
			versions[single.Version] = single
		}
	}
	var all []*registry.Service
	for _, service := range versions {
		all = append(all, service)
	}
	return all, nil
}

func (r *zookeeperRegistry) read(at string) (*registry.Service, error) {
	value, _, err := r.connection.Get(at)
	if err != nil {
		return nil, err
	}
	service := &registry.Service{}
	return service, json.Unmarshal(value, service)
}

func (r *zookeeperRegistry) ListServices(_ ...registry.ListOption) ([]*registry.Service, error) {
	children, _, err := r.connection.Children(root)
	var all []*registry.Service
	for _, child := range children {
		all = append(all, &registry.Service{Name: child})
	}
	return all, err
}

func (r *zookeeperRegistry) Watch(options ...registry.WatchOption) (registry.Watcher, error) {
	var chosen registry.WatchOptions
	for _, set := range options {
		set(&chosen)
	}
	w := &zookeeperWatcher{r, chosen.Service, map[string]*registry.Service{}, nil, make(chan struct{})}
	// Nodes that are there already are no change: a test would take them for the one that it starts.
	children, _, err := r.connection.Children(pathOf(chosen.Service))
	if err != nil {
		return nil, err
	}
	w.compare(children)
	w.results = nil
	return w, nil
}

// Compares the nodes of one service with those that were there before, whenever one comes or goes.
type zookeeperWatcher struct {
	registry *zookeeperRegistry
	service  string
	known    map[string]*registry.Service
	results  []*registry.Result
	stopped  chan struct{}
}

func (w *zookeeperWatcher) Next() (*registry.Result, error) {
	for len(w.results) == 0 {
		children, _, changed, err := w.registry.connection.ChildrenW(pathOf(w.service))
		if err != nil {
			return nil, err
		}
		w.compare(children)
		if len(w.results) > 0 {
			break
		}
		select {
		case <-changed:
		case <-w.stopped:
			return nil, errors.New("the watcher was stopped")
		}
	}
	next := w.results[0]
	w.results = w.results[1:]
	return next, nil
}

func (w *zookeeperWatcher) compare(children []string) {
	present := map[string]bool{}
	for _, child := range children {
		present[child] = true
		if w.known[child] != nil {
			continue
		}
		if service, err := w.registry.read(pathOf(w.service, child)); err == nil {
			w.known[child] = service
			w.results = append(w.results, &registry.Result{Action: "create", Service: service})
		}
	}
	for child, service := range w.known {
		if !present[child] {
			delete(w.known, child)
			w.results = append(w.results, &registry.Result{Action: "delete", Service: service})
		}
	}
}

func (w *zookeeperWatcher) Stop() { close(w.stopped) }
