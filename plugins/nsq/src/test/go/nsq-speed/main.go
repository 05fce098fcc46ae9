// Measures go-nsq as the benchmark of brokers measures Doudou. It takes the address of an nsqd.
// Each line of input is a round: messages, single messages, publishers. Each line of output has the
// messages a second, and the nanoseconds of each single message.
package main

import (
	"fmt"
	"log"
	"os"
	"time"

	"github.com/nsqio/go-nsq"
)

const (
	topic       = "bare"
	inFlightMax = 1000
)

var (
	body    = make([]byte, 100)
	arrived = make(chan time.Time, inFlightMax)
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func perSecond(producer *nsq.Producer, each, publishers int) float64 {
	permits := make(chan struct{}, inFlightMax)
	begin := time.Now()
	for range publishers {
		go func() {
			for range each {
				permits <- struct{}{}
				check(producer.Publish(topic, body))
			}
		}()
	}
	for range each * publishers {
		<-arrived
		<-permits
	}
	return float64(each*publishers) / time.Since(begin).Seconds()
}

func main() {
	config := nsq.NewConfig()
	// Both as in the plugin. With a buffer, nsqd holds a single message for up to 250 ms.
	config.MaxInFlight = 256
	config.OutputBufferSize = -1
	producer, err := nsq.NewProducer(os.Args[1], config)
	check(err)
	producer.SetLoggerLevel(nsq.LogLevelError)
	consumer, err := nsq.NewConsumer(topic, topic, config)
	check(err)
	consumer.SetLoggerLevel(nsq.LogLevelError)
	consumer.AddHandler(nsq.HandlerFunc(func(*nsq.Message) error {
		arrived <- time.Now()
		return nil
	}))
	check(consumer.ConnectToNSQD(os.Args[1]))

	var messages, singles, publishers int
	for {
		if _, err := fmt.Scan(&messages, &singles, &publishers); err != nil {
			return
		}
		fmt.Print(perSecond(producer, messages/publishers, publishers))
		for range singles {
			begin := time.Now()
			check(producer.Publish(topic, body))
			fmt.Print(" ", (<-arrived).Sub(begin).Nanoseconds())
		}
		fmt.Println()
	}
}
